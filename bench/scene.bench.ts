import type { Page } from 'playwright-chromium'
import { mkdtemp, readFile, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import process from 'node:process'
import { gzipSync } from 'node:zlib'
import { launchChromium } from '../src/build/chromium.ts'
import { buildSite } from '../src/build/site/build-site.ts'
import { serveFolder } from '../src/build/site/serve-folder.ts'

/**
 * Measures the main-thread time of each scene's most expensive step, relative to a transition between two plain slides
 * in the same page, and the bytes that a scene adds. The CPU is throttled four times.
 * The page reports Save-Data, so that interactive mode isn't preloaded. Garbage is collected before each sample, so
 * that no step pays for another.
 */
const slowdown = 4
const runs = 7
/**
 * A step whose ratio to a plain transition isn't below this is measured for up to `MAX_SERIES` series and judged on all
 * samples, so that it can't pass by luck.
 */
const CLEAR_PASS_RATIO = 0.85
const MAX_SERIES = 3
/** Limit for the most expensive step, relative to a plain transition. */
const MAX_RATIO = 1
/** Limit for the extra bytes that a scene slide loads, including prefetches for the next slides. */
const MAX_EXTRA_BYTES = 30_000
/** Long enough for the animations of a step or transition to end. The second is for a slide to load after a jump. */
const ANIMATION_WAIT_MS = 1700
const NAVIGATION_WAIT_MS = 900

interface Cost {
  task: number
  script: number
  layouts: number
}

const folder = await mkdtemp(join(tmpdir(), 'scene-bench-'))
const entry = join(import.meta.dirname, 'scenes/slides.md')
/** One scene per slide, after four plain slides. */
const scenes = [...(await readFile(entry, 'utf8')).matchAll(/<Scene name="([\w-]+)"/g)].map(([, name]) => name!)
await buildSite({ decks: [{ entry, language: 'en', title: 'Scenes', pdf: false }], out: folder })
const server = await serveFolder(folder)
const browser = await launchChromium()
const page = await browser.newPage({ viewport: { width: 980, height: 600 } })
const loaded = new Set<string>()
page.on('response', response => loaded.add(new URL(response.url()).pathname))
const devtools = await page.context().newCDPSession(page)
await page.addInitScript(() => Object.defineProperty(navigator, 'connection', { value: { saveData: true } }))
await devtools.send('Performance.enable', { timeDomain: 'threadTicks' })

async function measureCost(page: Page, act: () => Promise<void>): Promise<Cost> {
  const read = async () =>
    Object.fromEntries(
      (await devtools.send('Performance.getMetrics')).metrics.map(({ name, value }) => [name, value]),
    ) as Record<string, number>
  await devtools.send('HeapProfiler.collectGarbage')
  await page.waitForTimeout(100)
  const before = await read()
  await act()
  await page.waitForTimeout(ANIMATION_WAIT_MS)
  const after = await read()
  const getDelta = (name: string) => (after[name] ?? 0) - (before[name] ?? 0)
  return {
    task: getDelta('TaskDuration') * 1000,
    script: getDelta('ScriptDuration') * 1000,
    layouts: getDelta('LayoutCount'),
  }
}

/** Returns the mean of the lower half of the samples, because other load only ever adds time. */
function getLowerHalfMean(values: number[]): number {
  const half = values.sort((a, b) => a - b).slice(0, Math.ceil(values.length / 2))
  return half.reduce((sum, value) => sum + value, 0) / half.length
}
const pressNext = () => page.keyboard.press('ArrowRight')

// An idle page has a cost too, such as this script's own queries. It is subtracted.
await page.goto(`${server.url}#/1`)
await page.waitForTimeout(4500)
await devtools.send('Emulation.setCPUThrottlingRate', { rate: slowdown })
const idleCost = (await measureCost(page, async () => {})).task

/** The routes in presentation order: the plain slides, then each step of each scene. */
const routes = ['1', '2', '3', '4']

/** Measures advancing to a route right after another advance, because going back makes Slidev re-render all slides. */
async function measureAdvance(routeIndex: number): Promise<Cost> {
  await page.goto(`${server.url}#/${routes[routeIndex - 2]}`)
  await page.waitForTimeout(NAVIGATION_WAIT_MS)
  await pressNext()
  await page.waitForTimeout(ANIMATION_WAIT_MS)
  const cost = await measureCost(page, pressNext)
  return { ...cost, task: cost.task - idleCost }
}

const before = new Set(loaded)
await measureAdvance(2)
let worst = { name: '', step: 0, ratio: 0 }
let bytes = 0
for (const [at, name] of scenes.entries()) {
  const slide = at + 5
  await page.goto(`${server.url}#/${slide}`)
  await page.waitForTimeout(ANIMATION_WAIT_MS)
  const frames = Number(
    (await page.locator('.slidev-page:not([style*="display: none"]) .position').last().textContent())!.split('/')[1],
  )
  const first = routes.length
  routes.push(...Array.from({ length: frames }, (_, step) => `${slide}?clicks=${step}`))
  const steps: { step: number; task: number }[] = []
  for (let step = 1; step < frames; step++) steps.push({ step, task: (await measureCost(page, pressNext)).task })
  // Measure the most expensive step repeatedly, because a single sample may be noise.
  const { step } = steps.sort((a, b) => b.task - a.task)[0]!
  const samples: Cost[] = []
  const plain: Cost[] = []
  const getTypicalCost = (costs: Cost[], metric: keyof Cost) => getLowerHalfMean(costs.map(cost => cost[metric]))
  let ratio = Infinity
  while (ratio > CLEAR_PASS_RATIO && samples.length < runs * MAX_SERIES) {
    for (let run = 0; run < runs; run++) {
      plain.push(await measureAdvance(2))
      samples.push(await measureAdvance(first + step))
    }
    ratio = getTypicalCost(samples, 'task') / getTypicalCost(plain, 'task')
  }
  console.log(
    `${name}: ${getTypicalCost(samples, 'task').toFixed(1)} ms for its busiest step, to ${step + 1} of ${frames} ` +
      `(script ${getTypicalCost(samples, 'script').toFixed(1)} ms, ${getTypicalCost(samples, 'layouts').toFixed(0)} layouts), ` +
      `${ratio.toFixed(2)} of a plain change's ${getTypicalCost(plain, 'task').toFixed(1)} ms`,
  )
  if (ratio > worst.ratio) worst = { name, step, ratio }
  // The first scene loads the code that all of them share.
  if (at === 0) bytes = await getBytesLoadedSince(before)
}

async function getBytesLoadedSince(before: ReadonlySet<string>): Promise<number> {
  const files = [...loaded].filter(path => !before.has(path) && /\.(?:js|css)$/.test(path))
  const sizes = await Promise.all(files.map(async path => gzipSync(await readFile(join(folder, path))).length))
  return sizes.reduce((sum, size) => sum + size, 0)
}

await browser.close()
await server.close()
await rm(folder, { recursive: true, force: true })

console.log(
  `busiest step: ${worst.name} to ${worst.step + 1}, ` +
    `${worst.ratio.toFixed(2)} of a plain change (at most ${MAX_RATIO}; main thread, CPU ${slowdown}× slower)`,
)
if (worst.ratio > MAX_RATIO) process.exitCode = 1
console.log(`a slide with a scene: ${bytes} bytes gzipped more than one without (at most ${MAX_EXTRA_BYTES})`)
if (bytes > MAX_EXTRA_BYTES) process.exitCode = 1
