/** A course of 0.8.0 with `lessons`, `downloads`, hidden ranges, a drawing and downloaded images. */
import type { CompiledCourse } from '../../packages/cli/src/course/compile-course.ts'
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { compileCourse } from '../../packages/cli/src/course/compile-course.ts'
import { prepareDeckReading } from '../../packages/cli/src/reading-view/prepare-from-deck.ts'
import { readProject } from '../../packages/cli/test/run-podium.ts'
import { FIXTURES, readText } from '../talk/create-clone.ts'

const COURSE = join(FIXTURES, '0.8.0/course')
const outDir = mkdtempSync(join(tmpdir(), 'released-project-'))

let compiled: CompiledCourse
let files: Record<string, string>

beforeAll(async () => {
  compiled = await compileCourse([COURSE], { outDir })
  files = readProject(outDir)
})
afterAll(() => rmSync(outDir, { recursive: true }))

it('publishes the listed lessons in their order, at the same URLs', () => {
  const problems = [...compiled.problems, ...compiled.decks.flatMap(deck => deck.problems)]

  expect(compiled.errors).toEqual([])
  expect(problems.filter(({ severity }) => severity !== 'notice')).toMatchObject([{ code: 'private-reference' }])
  expect(compiled.decks.map(({ lesson }) => lesson.folder)).toEqual(['tadpoles/', 'herons/', 'index/'])
})

it('publishes the linked download at the same URL', () => {
  expect(Object.keys(files).filter(path => path.includes('downloads/'))).toEqual([
    'tadpoles/downloads/counts-13a1549b.csv',
  ])
  expect(files['tadpoles/downloads/counts-13a1549b.csv']).toBe(readText(COURSE, 'files/counts.csv'))
  expect(files['tadpoles/tadpoles.md']).toContain('href="downloads/counts-13a1549b.csv"')
})

it('hides the same ranges, and shows the text around them', async () => {
  const { reading } = await prepareDeckReading(compiled.decks[0]!)
  const article = JSON.stringify(reading)

  expect(Object.values(files).join('\n') + article).not.toMatch(/PRIVATE|example\.org\/atlas/)
  for (const text of ['and add your own', 'Count again at dusk', 'South']) {
    expect(files['tadpoles/tadpoles.md']).toContain(text)
    expect(article).toContain(text)
  }
})

it('draws every part of the drawing, on the same clicks', () => {
  const name = /<Diagram name="(drawing-\w+)"/.exec(files['tadpoles/tadpoles.md']!)?.[1]
  const drawing = files[`tadpoles/images/${name}.svg`]!
  const labels = [...drawing.matchAll(/<text([^>]*)>(.*?)<\/text>/g)].map(([, attributes, content]) => [
    content!.replace(/<[^>]+>/g, ''),
    /data-from.*/.exec(attributes!)?.[0],
  ])

  expect(labels).toEqual([
    ['Needs O2', undefined],
    ['three weeks', 'data-from="1" data-to="1"'],
    ['Tadpole', 'data-from="2"'],
  ])
  for (const part of ['group', 'solid', 'tint', 'box', 'icon', 'arrow', 'head'])
    expect(drawing).toContain(`"dr-${part}`)
})

it('shows the saved copy of each remote image', () => {
  const shown = [...files['herons/herons.md']!.matchAll(/<img src="([^"]+)"/g)]
  const copies = ['b7295b2285923771.png', '7a65d5d831c4979c.png']

  expect(shown.map(([, url]) => readFileSync(join(outDir, 'herons', url!)))).toEqual(
    copies.map(name => readFileSync(join(COURSE, 'downloaded-images', name))),
  )
})
