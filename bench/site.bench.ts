import type { FirstLoad } from './first-load.ts'
import { copyFile, mkdtemp, rm, writeFile } from 'node:fs/promises'
import { createRequire } from 'node:module'
import { dirname, join } from 'node:path'
import process from 'node:process'
import { projectRoot } from '../src/build/run-command.ts'
import { buildSite } from '../src/build/site/build-site.ts'
import { buildSlides } from '../src/slidev/node/slidev-process.ts'
import { measureFirstLoad, measureFirstScreen } from './first-load.ts'

/**
 * Measures how soon the first two slides appear on a slow connection, compared with Slidev's starter template on the
 * same theme, built in the same run. Fails if either takes more than half the starter's time, if the bytes or requests
 * until then exceed the limits, or if the reading view is slower than the slides.
 */
const RUNS = 5
const LIMIT = { share: 0.5, bytes: 200_000, requests: 20, readBytes: 60_000 }

const folder = await mkdtemp(join(projectRoot, 'node_modules', '.bench-'))

function getMedian(values: number[]): number {
  return values.toSorted((a, b) => a - b)[Math.floor(values.length / 2)]!
}

type LoadMetrics = Pick<FirstLoad, 'firstPaint' | 'largestPaint' | 'secondSlide' | 'slidev' | 'bytes' | 'requests'>

function getMedians(loads: FirstLoad[]): LoadMetrics {
  const getMetric = (name: keyof LoadMetrics) => getMedian(loads.map(load => load[name]))
  return {
    firstPaint: getMetric('firstPaint'),
    largestPaint: getMetric('largestPaint'),
    secondSlide: getMetric('secondSlide'),
    slidev: getMetric('slidev'),
    bytes: getMetric('bytes'),
    requests: getMetric('requests'),
  }
}

function formatMetrics(
  name: string,
  { firstPaint, largestPaint, secondSlide, slidev, bytes, requests }: LoadMetrics,
): string {
  const [first, largest, second, all] = [firstPaint, largestPaint, secondSlide, slidev].map(
    time => `${(time / 1000).toFixed(2)} s`,
  )
  return (
    `${name}: first paint after ${first}, largest after ${largest}, second slide on an arrow key after ${second}, ` +
    `${(bytes / 1000).toFixed(0)} kB and ${requests} requests; Slidev itself stands after ${all}`
  )
}

try {
  const template = join(dirname(createRequire(import.meta.url).resolve('@slidev/cli/package.json')), 'template.md')
  await copyFile(template, join(folder, 'slides.md'))
  await writeFile(join(folder, 'package.json'), '{ "name": "starter", "private": true, "type": "module" }\n')
  await buildSlides(join(folder, 'slides.md'), join(folder, 'starter'), ['--theme', 'default'])
  const article = 'talk/article/introducing-kubernetes-architecture.en.md'
  const deck = { entry: join(projectRoot, 'slides.md'), language: 'en', title: 'Podium', article, pdf: false }
  await buildSite({ decks: [deck], out: join(folder, 'podium') })
  const loads: Record<'starter' | 'podium', FirstLoad[]> = { starter: [], podium: [] }
  for (let run = 0; run < RUNS; run++) {
    for (const name of ['starter', 'podium'] as const) loads[name].push(await measureFirstLoad(join(folder, name)))
  }
  const [starter, podium] = [getMedians(loads.starter), getMedians(loads.podium)]
  console.log(`Slow 4G, processor four times slower, medians of ${RUNS}`)
  console.log(`${formatMetrics("Slidev's starter", starter)}; asks ${loads.starter[0]!.foreign.length} times elsewhere`)
  console.log(formatMetrics('Podium', podium))
  const screens: Record<'read/' | '', Awaited<ReturnType<typeof measureFirstScreen>>[]> = { 'read/': [], '': [] }
  for (let run = 0; run < RUNS; run++) {
    for (const path of ['read/', ''] as const)
      screens[path].push(await measureFirstScreen(join(folder, 'podium'), path))
  }
  const [read, slides] = [screens['read/'], screens['']].map(loads =>
    getMedian(loads.map(({ largestPaint }) => largestPaint)),
  )
  const readBytes = getMedian(screens['read/'].map(({ bytes }) => bytes))
  console.log(
    `Reading view: first screen after ${(read! / 1000).toFixed(2)} s, ` +
      `the slides' after ${(slides! / 1000).toFixed(2)} s; ${(readBytes / 1000).toFixed(0)} kB without fonts`,
  )
  if (process.argv.includes('--files')) console.table(loads.podium[0]!.files)

  const late = (['firstPaint', 'largestPaint', 'secondSlide'] as const).filter(
    name => podium[name] > LIMIT.share * starter[name === 'secondSlide' ? 'largestPaint' : name],
  )
  const large = (['bytes', 'requests'] as const).filter(name => podium[name] > LIMIT[name])
  const slow = [
    ...(read! > slides! ? ['the reading view loads later than the slides'] : []),
    ...(readBytes > LIMIT.readBytes ? ['bytes of the reading view'] : []),
  ]
  if (late.length + large.length + slow.length > 0) {
    console.error(`Over its bound: ${[...late, ...large, ...slow].join(', ')}`)
    process.exitCode = 1
  }
} finally {
  await rm(folder, { recursive: true, force: true })
}
