/**
 * Compares `podium build`, which also makes a reading view and three PDFs, with `slidev build` of the same compiled
 * deck. Set ARTICLE to measure your own Markdown file.
 */
import { spawnSync } from 'node:child_process'
import { statSync } from 'node:fs'
import { mkdir, mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { basename, dirname, join, resolve } from 'node:path'
import process from 'node:process'
import { compileArticle } from '../src/build/deck/compile.ts'
import { listFilesRecursively } from '../src/cache.ts'
import { resolveProjectPath } from '../src/paths.ts'
import { slidevBin } from '../src/slidev/node/slidev-process.ts'

const WARM_RUNS = 5
const MAX_WARM_RATIO = 1.75
const MAX_MEGABYTES = 3.5

const article = resolve(process.env.ARTICLE ?? resolveProjectPath('src/editor/example/sky.en.md'))
const folder = await mkdtemp(join(tmpdir(), 'podium-bench-'))

const getMedian = (times: number[]) => times.toSorted((a, b) => a - b)[times.length >> 1]!

/** Runs a build and returns its duration in seconds. Each tool has its own caches, which are empty on its first run. */
async function measureBuild(tool: string, args: string[], cwd: string): Promise<number> {
  const caches = { PODIUM_CACHE: join(folder, `${tool}-cache`), TMPDIR: join(folder, `${tool}-tmp`) }
  await Promise.all(Object.values(caches).map(path => mkdir(path, { recursive: true })))
  const out = join(folder, tool)
  await rm(out, { recursive: true, force: true })
  const env = { ...process.env, NODE_COMPILE_CACHE: undefined, ...caches }
  const start = performance.now()
  const { status, stderr } = spawnSync(process.execPath, [...args, '--out', out], { cwd, env, encoding: 'utf8' })
  if (status !== 0) throw new Error(`${tool} build failed:\n${stderr}`)
  return (performance.now() - start) / 1000
}

function measureOutput(tool: string): { megabytes: number; text: string } {
  const files = listFilesRecursively([join(folder, tool)])
  const megabytes = files.reduce((sum, file) => sum + statSync(file).size, 0) / 1e6
  return { megabytes, text: `${megabytes.toFixed(2)} MB in ${files.length} files` }
}

function formatTimes(podium: number, slidev: number): string {
  return `Podium ${podium.toFixed(1)} s, Slidev ${slidev.toFixed(1)} s, ratio ${(podium / slidev).toFixed(2)}`
}

try {
  const { entry, slides } = await compileArticle(article, { outDir: join(folder, 'deck') })
  const times: Record<'podium' | 'slidev', number[]> = { podium: [], slidev: [] }
  for (let run = 0; run <= WARM_RUNS; run++) {
    times.slidev.push(await measureBuild('slidev', [slidevBin, 'build', entry], dirname(entry)))
    times.podium.push(await measureBuild('podium', [resolveProjectPath('bin/podium.js'), 'build', article], folder))
  }
  const [podium, slidev] = [getMedian(times.podium.slice(1)), getMedian(times.slidev.slice(1))]
  const site = measureOutput('podium')
  console.log(`${basename(article)}, ${slides} slides`)
  console.log(`cold: ${formatTimes(times.podium[0]!, times.slidev[0]!)}`)
  console.log(`warm, median of ${WARM_RUNS}: ${formatTimes(podium, slidev)} (limit ${MAX_WARM_RATIO})`)
  console.log(`size: Podium ${site.text} (limit ${MAX_MEGABYTES} MB), Slidev ${measureOutput('slidev').text}`)
  if (podium > MAX_WARM_RATIO * slidev || site.megabytes > MAX_MEGABYTES) {
    console.error('Over the limit')
    process.exitCode = 1
  }
} finally {
  await rm(folder, { recursive: true, force: true })
}
