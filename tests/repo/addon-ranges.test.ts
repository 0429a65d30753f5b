import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { resolveProjectPath } from '#base/paths'
import { SLIDEV_RANGE } from '../../scripts/addon/slidev-range.ts'

const RE_BOUNDED_RANGE = /^>=(\d+\.\d+\.\d+) <(\d+\.\d+\.\d+)$/

const read = (path: string) => readFileSync(resolveProjectPath(path), 'utf8')
const compareVersions = new Intl.Collator('en', { numeric: true }).compare

describe.each<[folder: string, range: string]>([
  ['scripts/addon', SLIDEV_RANGE],
  ['packages/unfold', JSON.parse(read('packages/unfold/package.json')).engines.slidev],
])('the Slidev range of %s', (_, range) => {
  it('is bounded, and includes the version that Podium uses', () => {
    expect(range).toMatch(RE_BOUNDED_RANGE)

    const [, lower, upper] = RE_BOUNDED_RANGE.exec(range)!
    const version = JSON.parse(read('package.json')).dependencies['@slidev/cli']
    expect(compareVersions(version, lower!)).toBeGreaterThanOrEqual(0)
    expect(compareVersions(version, upper!)).toBeLessThan(0)
  })
})
