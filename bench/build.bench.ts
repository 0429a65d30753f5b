/**
 * Compares `podium build`, which also makes a reading view and three PDFs, with `slidev build` of the same compiled
 * deck. Set ARTICLE to measure your own Markdown file.
 */
import { statSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { compileArticle } from '../src/build/deck/compile.ts'
import { listFilesRecursively } from '../src/cache.ts'
import { slidevBin } from '../src/slidev/node/slidev-process.ts'
import {
  ARTICLES,
  checkLimit,
  compareCommands,
  podiumBin,
  printRow,
  reportTimings,
  runRows,
} from './compare-commands.ts'

const WARM_RUNS = 5
const MAX_WARM_RATIO = 1.75
const MAX_MEGABYTES = 3.5

const sizeRows: string[][] = []

function getMegabytes(folder: string): number {
  return listFilesRecursively([folder]).reduce((sum, file) => sum + statSync(file).size, 0) / 1e6
}

async function measureArticle(article: string, row: string, folder: string): Promise<void> {
  const { entry, slides } = await compileArticle(article, { outDir: join(folder, 'deck') })
  const podium = { args: [podiumBin, 'build', article, '--output'], out: join(folder, 'podium'), cwd: folder }
  const slidev = { args: [slidevBin, 'build', entry, '--out'], out: join(folder, 'slidev'), cwd: dirname(entry) }
  const [name, benchmark] = [`\`${basename(article)}\``, `build:${row}`]
  reportTimings(await compareCommands(podium, slidev, WARM_RUNS), {
    measure: `Build ${name} (${slides} slides), with its reading view and three PDFs`,
    peer: '`slidev build`',
    benchmark,
    limit: MAX_WARM_RATIO,
  })
  const sizes = [podium, slidev].map(({ out }) => `${getMegabytes(out).toFixed(2)} MB`).join('; ')
  sizeRows.push([`The site of ${name}; Slidev's build of it`, sizes, `\`npm run bench -- ${benchmark}\``])
  checkLimit("The site's size in MB", getMegabytes(podium.out), MAX_MEGABYTES)
}

await runRows({ prose: ARTICLES.prose, example: ARTICLES.example }, measureArticle)
console.log()
for (const cells of [['Measure', 'Result', 'Command'], ...sizeRows]) printRow(...cells)
