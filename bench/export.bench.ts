/**
 * Compares `podium export` of articles with Marp CLI on the same slides, and of the talk with `slidev export`. Podium
 * is packed and installed first, because that is what users run. Set ARTICLE to measure your own Markdown file.
 */
import { execSync } from 'node:child_process'
import { readFile, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { basename, dirname, join } from 'node:path'
import { parseSync } from '@slidev/parser'
import { projectRoot, resolveProjectPath } from '#base/paths'
import { ensureChromium } from '../packages/cli/src/browser/chromium.ts'
import { compileArticle } from '../packages/cli/src/deck/compile.ts'
import { readPdfText } from '../packages/cli/src/export/pdf/read-pdf.ts'
import { withTemporaryFolder } from '../packages/cli/src/safe-write/temporary-folder.ts'
import { slidevBin } from '../packages/cli/src/slidev/slidev-process.ts'
import { ARTICLES, compareCommands, measurePair, runRows } from './compare-commands.ts'
import { reportRatio } from './report.ts'

const MARP_VERSION = '4.5.1'
const MAX_MARP_RATIOS: Record<string, { warm: number; cold: number }> = {
  prose: { warm: 1.3, cold: 1.6 },
  math: { warm: 1.45, cold: 1.86 },
  diagrams: { warm: 1.5, cold: 3.4 },
  drawings: { warm: 1.3, cold: 1.6 },
  example: { warm: 1.3, cold: 1.95 },
}
const MAX_SLIDEV_RATIO = 0.6

const chromium = await ensureChromium()
const env = { PODIUM_CHROMIUM: chromium }

function runNpm(...args: string[]): string {
  return execSync(['npm', ...args.map(arg => JSON.stringify(arg))].join(' '), { cwd: projectRoot, encoding: 'utf8' })
}

/** Installs a package in a folder that later runs reuse, and returns its node_modules. */
function install(name: string, specifier: string): string {
  const prefix = resolveProjectPath(`node_modules/.cache/bench-${name}`)
  runNpm('install', '--prefix', prefix, '--no-save', specifier)
  return join(prefix, 'node_modules')
}

// Marp takes 140 MB, so it isn't a dev dependency.
const marpBin = join(install('marp', `@marp-team/marp-cli@${MARP_VERSION}`), '@marp-team/marp-cli/marp-cli.js')

const podiumBin = await withTemporaryFolder(tmpdir(), async folder => {
  const [{ filename }] = JSON.parse(runNpm('pack', '--json', '--pack-destination', folder))
  return join(install('podium', join(folder, filename)), 'podium-slides/bin/podium.js')
})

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
  const podium = { env, cwd: folder, args: [podiumBin, 'export', article, '-o'], out: join(folder, 'podium.pdf') }
  const marp = {
    env,
    cwd: folder,
    args: [marpBin, await writeMarpDeck(entry), ...marpArgs],
    out: join(folder, 'marp.pdf'),
  }
  const { cold, warm } = await compareCommands(podium, marp, { cold: 3, warm: 5 })
  const name = `Export ${basename(article)} (${await countPages(podium.out, marp.out)} pages), relative to Marp`
  reportRatio(`${name}, warm`, warm, MAX_MARP_RATIOS[row]?.warm)
  reportRatio(`${name}, cold`, cold, MAX_MARP_RATIOS[row]?.cold)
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
