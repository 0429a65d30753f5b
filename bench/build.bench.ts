import { statSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { listFilesRecursively } from '#base/cache'
import { compileArticle } from '../packages/cli/src/deck/compile.ts'
import { slidevBin } from '../packages/cli/src/slidev/slidev-process.ts'
/**
 * Compares `podium build`, which also makes a reading view and three PDFs, with
 * `slidev build` of the same compiled deck. Set ARTICLE to measure your own Markdown file.
 */
import { BUDGETS } from '../tests/budgets.ts'
import { ARTICLES, compareCommands, runRows } from './compare-commands.ts'
import { installPodium } from './install-packages.ts'
import { report, reportRatio } from './report.ts'

const MAX_MEGABYTES: Record<string, number> = { prose: BUDGETS.proseSite / 1000, example: BUDGETS.exampleSite / 1000 }

const podiumBin = await installPodium()

function getMegabytes(folder: string): number {
  return listFilesRecursively([folder]).reduce((sum, file) => sum + statSync(file).size, 0) / 1e6
}

async function measureArticle(article: string, row: string, folder: string): Promise<void> {
  const { entry, slides } = await compileArticle(article, { outDir: join(folder, 'deck') })
  const podium = { args: [podiumBin, 'build', article, '--output'], out: join(folder, 'podium'), cwd: folder }
  const slidev = { args: [slidevBin, 'build', entry, '--out'], out: join(folder, 'slidev'), cwd: dirname(entry) }
  const { cold, warm } = await compareCommands(podium, slidev, { cold: 1, warm: 3 })
  const name = `Build ${basename(article)} (${slides} slides)`
  reportRatio(`${name}, relative to slidev build, warm`, warm)
  reportRatio(`${name}, relative to slidev build, cold`, cold)
  report(`The site of ${basename(article)}`, {
    value: getMegabytes(podium.out),
    unit: ' MB',
    limit: MAX_MEGABYTES[row],
    detail: `Slidev's has ${getMegabytes(slidev.out).toFixed(2)} MB`,
  })
}

await runRows({ prose: ARTICLES.prose, example: ARTICLES.example }, measureArticle)
