import { readdirSync, readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { parse } from 'yaml'
import { resolveProjectPath } from '#base/paths'
import { listPartFiles, listTestFiles, TEST_PARTS } from '../../scripts/test-parts.ts'

const parts = Object.keys(TEST_PARTS)
const files = listTestFiles()

it('puts every test file in exactly one part', () => {
  // Vitest runs each file whose path contains an argument.
  const selected = parts.flatMap(listPartFiles).flatMap(filter => files.filter(file => file.includes(filter)))

  expect(files).toEqual(expect.arrayContaining(['tests/repo/test-parts.test.ts', 'packages/base/test/cache.test.ts']))
  expect(selected.sort(), 'Add new files to scripts/test-parts.ts').toEqual(files.toSorted())
})

it.each(parts)('has no unused prefix in the part %s', part => {
  const own = listPartFiles(part)
  expect(TEST_PARTS[part]!.filter(prefix => !own.some(file => file.startsWith(prefix)))).toEqual([])
})

it('lists the parts after an unknown name', () => {
  expect(() => listPartFiles('toString')).toThrow('unknown part "toString". Valid parts: privacy, ')
})

it('runs every part on a schedule', () => {
  const { on, jobs } = parse(readFileSync(resolveProjectPath('.github/workflows/full.yml'), 'utf8'))
  expect(on.schedule).toHaveLength(1)
  expect(jobs.test.strategy.matrix.part).toEqual(parts)
})

it('tells contributors which parts to run for each package', () => {
  const section = /### Choose the parts for a change\n([^#]+)/.exec(
    readFileSync(resolveProjectPath('CONTRIBUTING.md'), 'utf8'),
  )![1]!
  const rows = section.split('\n').filter(line => line.startsWith('| `'))

  for (const name of readdirSync(resolveProjectPath('packages'))) {
    const row = rows.find(line => line.includes(`\`packages/${name}\``))
    expect(row, name).toBeDefined()

    // Its own tests are the least that a change needs.
    const ownParts = parts.filter(part => TEST_PARTS[part]!.some(prefix => prefix.startsWith(`packages/${name}/`)))
    for (const part of ownParts) expect(row!.split('|')[2], name).toContain(`\`${part}\``)
  }
})
