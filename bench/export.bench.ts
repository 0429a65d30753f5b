/**
 * Compares `podium export` of articles with Marp CLI on the same slides, and of the talk with `slidev export`. Set
 * ARTICLE to measure your own Markdown file.
 */
import { spawnSync } from 'node:child_process'
import { existsSync } from 'node:fs'
import { readFile, writeFile } from 'node:fs/promises'
import { basename, dirname, join } from 'node:path'
import { parseSync } from '@slidev/parser'
import { ensureChromium } from '../src/build/chromium.ts'
import { compileArticle } from '../src/build/deck/compile.ts'
import { readPdfText } from '../src/build/pdf/read-pdf.ts'
import { projectRoot, resolveProjectPath } from '../src/paths.ts'
import { slidevBin } from '../src/slidev/node/slidev-process.ts'
import { ARTICLES, compareCommands, measurePair, podiumBin, runRows } from './compare-commands.ts'
import { reportRatio } from './report.ts'

const MARP_VERSION = '4.5.1'
const MAX_MARP_RATIOS: Record<string, number> = { prose: 1.5, math: 1.7, diagrams: 1.65, example: 1.55 }
const MAX_SLIDEV_RATIO = 0.6

const chromium = await ensureChromium()
const common = { cwd: projectRoot, env: { PODIUM_CHROMIUM: chromium } }

/** Marp takes 140 MB, so it is installed on first use instead of as a dev dependency. */
function installMarp(): string {
  const prefix = resolveProjectPath(`node_modules/.cache/marp-${MARP_VERSION}`)
  const bin = join(prefix, 'node_modules/@marp-team/marp-cli/marp-cli.js')
  if (!existsSync(bin)) {
    const args = ['install', '--prefix', JSON.stringify(prefix), `@marp-team/marp-cli@${MARP_VERSION}`]
    if (spawnSync(['npm', ...args].join(' '), { shell: true, stdio: 'inherit' }).status !== 0)
      throw new Error('Marp CLI could not be installed')
  }
  return bin
}

/** Writes the compiled deck's slides as a Marp deck next to it, without Slidev's front matter and slot markers. */
async function writeMarpDeck(entry: string): Promise<string> {
  const { slides } = parseSync(await readFile(entry, 'utf8'), entry)
  const contents = slides.map(({ content }) => content.replaceAll(/^::\w+::$/gm, ''))
  const path = join(dirname(entry), 'marp.md')
  await writeFile(path, `---\nmarp: true\n---\n\n${contents.join('\n\n---\n\n')}\n`)
  return path
}

/** Both tools must have printed the same slides. */
async function countPages(ours: string, theirs: string): Promise<number> {
  const count = async (path: string) => (await readPdfText(await readFile(path))).length
  const [pages, peerPages] = [await count(ours), await count(theirs)]
  if (pages !== peerPages) console.warn(`Podium printed ${pages} pages, and its peer ${peerPages}`)
  return pages
}

async function measureArticle(article: string, row: string, folder: string): Promise<void> {
  const { entry } = await compileArticle(article, { outDir: join(folder, 'deck') })
  const marpArgs = ['--pdf', '--html', '--allow-local-files', '--no-stdin', '--browser-path', chromium, '-o']
  const podium = { ...common, args: [podiumBin, 'export', article, '-o'], out: join(folder, 'podium.pdf') }
  const marp = {
    ...common,
    args: [installMarp(), await writeMarpDeck(entry), ...marpArgs],
    out: join(folder, 'marp.pdf'),
  }
  const { cold, warm } = await compareCommands(podium, marp)
  const name = `Export ${basename(article)} (${await countPages(podium.out, marp.out)} pages), relative to Marp`
  reportRatio(`${name}, warm`, warm, MAX_MARP_RATIOS[row])
  reportRatio(`${name}, cold`, cold)
}

/** An export this long runs only once. */
async function measureTalk(folder: string): Promise<void> {
  const podium = { ...common, args: [podiumBin, 'export', '--lang', 'en', '-o'], out: join(folder, 'podium') }
  const slidev = { ...common, args: [slidevBin, 'export', 'slides.md', '--output'], out: join(folder, 'slidev.pdf') }
  const times = await measurePair(podium, slidev)
  const pages = await countPages(join(podium.out, 'slides.en.pdf'), slidev.out)
  reportRatio(`Export the talk in English (${pages} pages), relative to slidev export, cold`, times, MAX_SLIDEV_RATIO)
}

await runRows(ARTICLES, measureArticle, { talk: measureTalk })
