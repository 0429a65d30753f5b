/** `podium import` of 0.15.0 wrote lecture.md from a PowerPoint deck with animations, notes and a hidden slide. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { readProject } from '../../packages/cli/test/run-podium.ts'
import { FIXTURES } from '../talk/create-clone.ts'
import { compileFixture } from './compile-fixture.ts'

const LECTURE = '0.15.0/project/lecture.md'

it('keeps its slides in order, and publishes nothing of the hidden one', async () => {
  const { slides, outDir } = await compileFixture(LECTURE)

  expect(slides.map(({ title }) => title)).toEqual([
    'Pond life',
    'Frogs grow in steps',
    'Our pond',
    'What we counted',
    'Questions?',
  ])
  expect(Object.values(readProject(outDir)).join('\n')).not.toContain('PRIVATE')
})

it('keeps its clicks, and its notes stay private', async () => {
  const { open } = await compileFixture(LECTURE)
  const { content, frontmatter, note } = open('frogs-grow-in-steps')!

  expect(content).toBe('# Frogs grow in steps\n\n- Eggs hatch in spring\n- Tadpoles grow legs')
  expect(frontmatter.itemClicks).toBe(2)
  expect(note).toContain('Ask who has a pond.')
  expect(frontmatter.articleNotes).toBeUndefined()
})

it('keeps its image and its table', async () => {
  const { open, outDir } = await compileFixture(LECTURE)
  const [, url] = /<img src="([^"]+)" alt="The pond in May"/.exec(open('our-pond')!.content)!
  const image = readFileSync(join(FIXTURES, '0.15.0/project/lecture-images/image-1.png'))

  expect(readFileSync(join(outDir, url!))).toEqual(image)
  expect(open('what-we-counted')?.content).toMatch(/\| Animal \| Count \|.*\| Newts \| 12 \|\n\| Herons \| 2 \|/s)
})
