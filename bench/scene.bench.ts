import type { Page } from 'playwright-chromium'
import { mkdtemp, readFile, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import process from 'node:process'
import { gzipSync } from 'node:zlib'
import { launchChromium } from '../src/cli/chromium.ts'
import { serveFolder } from '../src/cli/site/serve.ts'
import { buildSite } from '../src/cli/site/site.ts'

/**
 * What scenes cost: milliseconds of the main thread's own time for the busiest step of each scene, beside Slidev's own
 * change between two plain slides, one after the other in the same page; and the bytes that a scene's slide adds to the
 * site. The browser is four times slower than this machine.
 *
 * It says that data is to be saved, so that no cluster gets ready meanwhile to take a step over;
 * and rubbish is cleared before each figure, as one step would pay for others.
 */
const slowdown = 4
const runs = 7
/**
 * A step that isn't clearly cheaper than this, of a plain change, is measured so often, and judged by all its figures:
 * luck must not let one pass.
 */
const clear = 0.85
const series = 3
/** Of a plain change: the busiest step. */
const mostRatio = 1
/**
 * What a slide with a scene on the board may load more than one without, with what is fetched ahead for the next
 * slides.
 */
const mostBytes = 30_000
/**
 * Long enough for every animation of a step or of a change of slides to end; and for a slide that was called to stand.
 */
const quiet = 1700
const standing = 900

interface Cost { task: number, script: number, layouts: number }

const folder = await mkdtemp(join(tmpdir(), 'scene-bench-'))
const entry = join(import.meta.dirname, 'scenes/slides.md')
/** On a slide each, after four plain ones. */
const scenes = [...(await readFile(entry, 'utf8')).matchAll(/<Scene name="([\w-]+)"/g)].map(([, name]) => name!)
await buildSite({ decks: [{ entry, language: 'en', title: 'Scenes', pdf: false }], out: folder })
const server = await serveFolder(folder)
const browser = await launchChromium()
const page = await browser.newPage({ viewport: { width: 980, height: 552 } })
const loaded = new Set<string>()
page.on('response', response => loaded.add(new URL(response.url()).pathname))
const devtools = await page.context().newCDPSession(page)
await page.addInitScript(() => Object.defineProperty(navigator, 'connection', { value: { saveData: true } }))
await devtools.send('Performance.enable', { timeDomain: 'threadTicks' })

async function costs(page: Page, act: () => Promise<void>): Promise<Cost> {
  const read = async () =>
    Object.fromEntries(
      (await devtools.send('Performance.getMetrics')).metrics.map(({ name, value }) => [name, value]),
    ) as Record<string, number>
  await devtools.send('HeapProfiler.collectGarbage')
  await page.waitForTimeout(100)
  const before = await read()
  await act()
  await page.waitForTimeout(quiet)
  const after = await read()
  const spent = (name: string) => (after[name] ?? 0) - (before[name] ?? 0)
  return { task: spent('TaskDuration') * 1000, script: spent('ScriptDuration') * 1000, layouts: spent('LayoutCount') }
}

/** What it costs by itself: the mean of the cheaper half, as whatever else a machine does only adds to a figure. */
function own(values: number[]): number {
  const half = values.sort((a, b) => a - b).slice(0, Math.ceil(values.length / 2))
  return half.reduce((sum, value) => sum + value, 0) / half.length
}
const next = () => page.keyboard.press('ArrowRight')

// A still page costs something too, such as this program's own questions: that is taken off.
await page.goto(`${server.url}#/1`)
await page.waitForTimeout(4500)
await devtools.send('Emulation.setCPUThrottlingRate', { rate: slowdown })
const still = (await costs(page, async () => {})).task

/** Where one comes by going on and on, in order: the plain slides, then each step of each scene. */
const places = ['1', '2', '3', '4']

/** What it costs to go on to a place, having gone on before: to turn back makes Slidev draw all its slides anew. */
async function goingOnTo(place: number): Promise<Cost> {
  await page.goto(`${server.url}#/${places[place - 2]}`)
  await page.waitForTimeout(standing)
  await next()
  await page.waitForTimeout(quiet)
  const cost = await costs(page, next)
  return { ...cost, task: cost.task - still }
}

const before = new Set(loaded)
await goingOnTo(2)
let worst = { name: '', step: 0, ratio: 0 }
let bytes = 0
for (const [at, name] of scenes.entries()) {
  const slide = at + 5
  await page.goto(`${server.url}#/${slide}`)
  await page.waitForTimeout(quiet)
  const frames = Number(
    (await page.locator('.slidev-page:not([style*="display: none"]) .position').last().textContent())!.split('/')[1],
  )
  const first = places.length
  places.push(...Array.from({ length: frames }, (_, step) => `${slide}?clicks=${step}`))
  const steps: { step: number, task: number }[] = []
  for (let step = 1; step < frames; step++)
    steps.push({ step, task: (await costs(page, next)).task })
  // The busiest by this walk, again and again: one figure alone may be the machine's and not the step's.
  const { step } = steps.sort((a, b) => b.task - a.task)[0]!
  const again: Cost[] = []
  const plain: Cost[] = []
  const of = (costs: Cost[], figure: keyof Cost) => own(costs.map(cost => cost[figure]))
  let ratio = Infinity
  while (ratio > clear && again.length < runs * series) {
    for (let run = 0; run < runs; run++) {
      plain.push(await goingOnTo(2))
      again.push(await goingOnTo(first + step))
    }
    ratio = of(again, 'task') / of(plain, 'task')
  }
  console.log(
    `${name}: ${of(again, 'task').toFixed(1)} ms for its busiest step, to ${step + 1} of ${frames} `
    + `(script ${of(again, 'script').toFixed(1)} ms, ${of(again, 'layouts').toFixed(0)} layouts), `
    + `${ratio.toFixed(2)} of a plain change's ${of(plain, 'task').toFixed(1)} ms`,
  )
  if (ratio > worst.ratio)
    worst = { name, step, ratio }
  // The first one loads what all of them need.
  if (at === 0)
    bytes = await loadedSince(before)
}

async function loadedSince(before: ReadonlySet<string>): Promise<number> {
  const files = [...loaded].filter(path => !before.has(path) && /\.(?:js|css)$/.test(path))
  const sizes = await Promise.all(files.map(async path => gzipSync(await readFile(join(folder, path))).length))
  return sizes.reduce((sum, size) => sum + size, 0)
}

await browser.close()
await server.close()
await rm(folder, { recursive: true, force: true })

console.log(
  `busiest step: ${worst.name} to ${worst.step + 1}, `
  + `${worst.ratio.toFixed(2)} of a plain change (at most ${mostRatio}; main thread, CPU ${slowdown}× slower)`,
)
if (worst.ratio > mostRatio)
  process.exitCode = 1
console.log(`a slide with a scene: ${bytes} bytes gzipped more than one without (at most ${mostBytes})`)
if (bytes > mostBytes)
  process.exitCode = 1
