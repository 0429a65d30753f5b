import { copyFile, mkdtempDisposable, writeFile } from 'node:fs/promises'
import { createRequire } from 'node:module'
import { dirname, join } from 'node:path'
import { projectRoot } from '#base/paths'
import { buildSlides } from '../packages/cli/src/slidev/slidev-process.ts'
/**
 * Compares how soon the talk's site and Slidev's starter deck appear on a slow phone. Uses the site that the browser
 * tests have cached, and builds it if they haven't.
 */
import { BUDGETS } from '../tests/budgets.ts'
import { getBuiltSite } from '../tests/e2e/built-site.ts'
import { measureFirstScreen, measureSecondSlide } from './first-load.ts'
import { getMedian, report, reportRatio } from './report.ts'

const RUNS = 3
/** Ratios to the starter's times. */
const LIMITS = { first: 0.21, read: 0.4, second: 1 }

async function buildStarter(folder: string): Promise<string> {
  const template = join(dirname(createRequire(import.meta.url).resolve('@slidev/cli/package.json')), 'template.md')
  await copyFile(template, join(folder, 'slides.md'))
  await writeFile(join(folder, 'package.json'), '{ "name": "starter", "private": true, "type": "module" }\n')
  await buildSlides(join(folder, 'slides.md'), join(folder, 'starter'), ['--theme', 'default'])
  return join(folder, 'starter')
}

async function measureLoads(site: string, starter: string) {
  return {
    first: await measureFirstScreen(site, 'en/'),
    read: await measureFirstScreen(site, 'en/read/'),
    starterFirst: await measureFirstScreen(starter, ''),
    second: await measureSecondSlide(site, 'en/'),
    starterSecond: await measureSecondSlide(starter, ''),
  }
}

await using folder = await mkdtempDisposable(join(projectRoot, 'node_modules', '.bench-'))
const site = await getBuiltSite()
const starter = await buildStarter(folder.path)
const runs: Awaited<ReturnType<typeof measureLoads>>[] = []
while (runs.length < RUNS) runs.push(await measureLoads(site, starter))
type Visit = keyof (typeof runs)[number]
const getFigure = (visit: Visit, name: 'seconds' | 'kilobytes' | 'requests') =>
  getMedian(runs.map(run => run[visit][name]))
const compare = (name: string, visit: Visit, baseline: Visit, limit: number) =>
  reportRatio(name, [getFigure(visit, 'seconds'), getFigure(baseline, 'seconds')], limit)

compare("First slide, relative to the starter's", 'first', 'starterFirst', LIMITS.first)
compare("Reading view, relative to the starter's first slide", 'read', 'starterFirst', LIMITS.read)
compare("Second slide, relative to the starter's", 'second', 'starterSecond', LIMITS.second)
report('Loaded for the second slide', {
  value: getFigure('second', 'kilobytes'),
  unit: ' kB',
  limit: BUDGETS.secondSlide,
})
report('Requests for the second slide', {
  value: getFigure('second', 'requests'),
  unit: '',
  limit: BUDGETS.secondSlideRequests,
})
report('Loaded for the reading view, without fonts and site.js', {
  value: getFigure('read', 'kilobytes'),
  unit: ' kB',
  limit: BUDGETS.readingViewWithoutFonts,
})
