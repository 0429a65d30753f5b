/**
 * Compares `podium export` of an article with Marp CLI on the same slides, and of the talk with `slidev export`. Set
 * ARTICLE to measure your own Markdown file.
 */
import { spawnSync } from 'node:child_process'
import { existsSync } from 'node:fs'
import { mkdir, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { basename, dirname, join, resolve } from 'node:path'
import process from 'node:process'
import { parseSync } from '@slidev/parser'
import { ensureChromium } from '../src/build/chromium.ts'
import { compileArticle } from '../src/build/deck/compile.ts'
import { readPdfText } from '../src/build/pdf/read-pdf.ts'
import { withTemporaryFolder } from '../src/build/temporary-folder.ts'
import { projectRoot, resolveProjectPath } from '../src/paths.ts'
import { slidevBin } from '../src/slidev/node/slidev-process.ts'

const MARP_VERSION = '4.5.1'
const MAX_MARP_RATIO = 1.5
const MAX_SLIDEV_RATIO = 0.6

const article = resolve(process.env.ARTICLE ?? resolveProjectPath('src/editor/example/sky.en.md'))
const podiumBin = resolveProjectPath('bin/podium.js')
const chromium = await ensureChromium()

interface Tool {
  name: string
  /** Node's arguments. The output path is appended. */
  args: string[]
  /** The PDF's name, if the output is a folder. */
  file?: string
}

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

/** Exports once, and returns the seconds it took. The caches in `folder` are empty on a tool's first run. */
async function measureExport({ name, args }: Tool, folder: string): Promise<number> {
  const caches = { PODIUM_CACHE: join(folder, `${name}-cache`), TMPDIR: join(folder, `${name}-tmp`) }
  await Promise.all(Object.values(caches).map(path => mkdir(path, { recursive: true })))
  const out = join(folder, `${name}.pdf`)
  await rm(out, { force: true, recursive: true })
  const env = { ...process.env, ...caches, NODE_COMPILE_CACHE: undefined, PODIUM_CHROMIUM: chromium }
  const start = performance.now()
  const { status, stderr } = spawnSync(process.execPath, [...args, out], { cwd: projectRoot, env, encoding: 'utf8' })
  if (status !== 0) throw new Error(`${name} failed:\n${stderr}`)
  return (performance.now() - start) / 1000
}

const getMedian = (times: number[]) => times.toSorted((a, b) => a - b)[times.length >> 1]!

/** Alternates between Podium and its peer, so that a change in the machine's load affects both. */
async function compare(tools: [Tool, Tool], warmRuns: number, limit: number, folder: string): Promise<void> {
  const times: number[][] = [[], []]
  for (let run = 0; run <= warmRuns; run++) {
    for (const [index, tool] of tools.entries()) times[index]!.push(await measureExport(tool, folder))
  }
  const format = (seconds: number[]) =>
    `${tools.map(({ name }, index) => `${name} ${seconds[index]!.toFixed(1)} s`).join(', ')}, ` +
    `ratio ${(seconds[0]! / seconds[1]!).toFixed(2)}`
  const warm = times.map(([, ...rest]) => getMedian(rest))
  for (const { name, file = '' } of tools)
    console.log(`${name}: ${(await readPdfText(await readFile(join(folder, `${name}.pdf`, file)))).length} pages`)
  console.log(`cold: ${format(times.map(([first]) => first!))}`)
  console.log(`warm, median of ${warmRuns}: ${format(warm)} (limit ${limit})`)
  if (warm[0]! > limit * warm[1]!) {
    console.error('Over the limit')
    process.exitCode = 1
  }
}

await withTemporaryFolder(tmpdir(), async folder => {
  console.log(basename(article))
  const { entry } = await compileArticle(article, { outDir: join(folder, 'deck') })
  const marpArgs = ['--pdf', '--html', '--allow-local-files', '--no-stdin', '--browser-path', chromium, '-o']
  const marp = { name: 'Marp', args: [installMarp(), await writeMarpDeck(entry), ...marpArgs] }
  await compare([{ name: 'Podium', args: [podiumBin, 'export', article, '-o'] }, marp], 7, MAX_MARP_RATIO, folder)
})

await withTemporaryFolder(tmpdir(), async folder => {
  console.log('\nThe talk, in English')
  const podium = { name: 'Podium', args: [podiumBin, 'export', '--lang', 'en', '-o'], file: 'slides.en.pdf' }
  const slidev = { name: 'Slidev', args: [slidevBin, 'export', 'slides.md', '--output'] }
  await compare([podium, slidev], 3, MAX_SLIDEV_RATIO, folder)
})
