import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { resolveProjectPath } from '#base/paths'
import { SLIDEV_RANGE } from '../../scripts/addon/slidev-range.ts'

/** Slidev refuses to start outside the range, so a bound at a minor version would break decks at its next release. */
const RE_RANGE_TO_MAJOR = /^>=(\d+\.\d+\.\d+) <(\d+\.0\.0)$/

const read = (path: string) => readFileSync(resolveProjectPath(path), 'utf8')
const compareVersions = new Intl.Collator('en', { numeric: true }).compare

describe.each<[folder: string, range: string]>([
  ['scripts/addon', SLIDEV_RANGE],
  ['packages/unfold', JSON.parse(read('packages/unfold/package.json')).engines.slidev],
])('the Slidev range of %s', (folder, range) => {
  it('ends at a major version, and includes the version that Podium uses', () => {
    expect(range).toMatch(RE_RANGE_TO_MAJOR)

    const [, lower, upper] = RE_RANGE_TO_MAJOR.exec(range)!
    const version = JSON.parse(read('package.json')).dependencies['@slidev/cli']
    expect(compareVersions(version, lower!)).toBeGreaterThanOrEqual(0)
    expect(compareVersions(version, upper!)).toBeLessThan(0)
  })

  it('is in the README', () => {
    expect(read(`${folder}/README.md`)).toContain(`Slidev \`${range}\``)
  })
})
