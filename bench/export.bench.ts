/**
 * Compares `podium export` of articles with Marp CLI on the same slides, and of the talk
 * with `slidev export`. Set ARTICLE to measure your own Markdown file.
 */
import { readFile, writeFile } from 'node:fs/promises'
import { basename, dirname, join } from 'node:path'
import { parseSync } from '@slidev/parser'
import { projectRoot } from '#base/paths'
import { ensureChromium } from '../packages/cli/src/browser/chromium.ts'
import { compileArticle } from '../packages/cli/src/deck/compile.ts'
import { readPdfText } from '../packages/cli/src/export/pdf/read-pdf.ts'
import { slidevBin } from '../packages/cli/src/slidev/slidev-process.ts'
import { ARTICLES, compareCommands, measurePair, runRows } from './compare-commands.ts'
import { installPackage, installPodium } from './install-packages.ts'
import { reportRatio } from './report.ts'

const MARP_VERSION = '4.5.1'
const MAX_SLIDEV_RATIO = 0.6

const chromium = await ensureChromium()
const env = { PODIUM_CHROMIUM: chromium }

// Marp takes 140 MB, so it isn't a dev dependency.
const marpBin = join(installPackage('marp', `@marp-team/marp-cli@${MARP_VERSION}`), '@marp-team/marp-cli/marp-cli.js')
const podiumBin = await installPodium()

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

async function measureArticle(article: string, _row: string, folder: string): Promise<void> {
  const { entry } = await compileArticle(article, { outDir: join(folder, 'deck') })
  const marpArgs = ['--pdf', '--html', '--allow-local-files', '--no-stdin', '--browser-path', chromium, '-o']
  const podium = { env, cwd: folder, args: [podiumBin, 'export', article, '-o'], out: join(folder, 'podium.pdf') }
  const marp = {
    env,
    cwd: folder,
    args: [marpBin, await writeMarpDeck(entry), ...marpArgs],
    out: join(folder, 'marp.pdf'),
  }
  const { cold, warm } = await compareCommands(podium, marp, { cold: 3, warm: 5 })
  const name = `Export ${basename(article)} (${await countPages(podium.out, marp.out)} pages)`
  reportRatio(`${name}, relative to Marp, warm`, warm)
  reportRatio(`${name}, relative to Marp, cold`, cold)
}

/** An export this long runs only once. */
async function measureTalk(folder: string): Promise<void> {
  const podium = { env, cwd: folder, args: [podiumBin, 'export', '--lang', 'en', '-o'], out: join(folder, 'podium') }
  const slidev = {
    env,
    cwd: projectRoot,
    args: [slidevBin, 'export', 'slides.md', '--output'],
    out: join(folder, 'slidev.pdf'),
  }
  const times = await measurePair(podium, slidev)
  const pages = await countPages(join(podium.out, 'slides.en.pdf'), slidev.out)
  reportRatio(`Export the talk in English (${pages} pages), relative to slidev export, cold`, times, MAX_SLIDEV_RATIO)
}

await runRows(ARTICLES, measureArticle, { talk: measureTalk })
