/** `podium outline --with` of 0.15.0 saved this outline, and `--ask` then added its script and saved the backup. */
import { copyFileSync, cpSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { compileArticle } from '../../packages/cli/src/deck/compile.ts'
import { createProject, readProject } from '../../packages/cli/test/run-podium.ts'
import { FIXTURES, readText } from '../talk/create-clone.ts'
import { compileFixture } from './compile-fixture.ts'
import { readDeck } from './read-deck.ts'

const PROJECT = '0.15.0/project'
const OUTLINE = 'frogs.outline.md'
const TITLES = ["A frog's year", 'Tadpoles become frogs', 'Frogs winter in the mud', 'Questions?']

function readDrawing(outDir: string, content: string): string {
  const [, name] = /<Diagram name="([\w-]+)"/.exec(content)!
  return readText(outDir, 'images', `${name}.svg`)
}

function listLabels(svg: string): string[] {
  return [...svg.matchAll(/<tspan[^>]*>([^<]+)/g)].map(([, label]) => label!)
}

it('keeps its slides, captions and script, and publishes no unused part or hidden text', async () => {
  const { slides, open, outDir } = await compileFixture(`${PROJECT}/${OUTLINE}`)
  const { content, note } = open('tadpoles-become-frogs')!

  expect(slides.map(({ title }) => title)).toEqual(TITLES)
  expect(content).toMatch(/captions="A tadpole grows legs[^"]+It becomes a frog/)
  expect(note).toMatch(/A tadpole grows \*\*legs\*\*\.\s+\[click\] Then it is a frog\./)
  expect(open('frogs-winter-in-the-mud')?.note).toMatch(/Winter comes\.\s+\[click\] The frog swims \*\*down\*\*\./)
  expect(Object.values(readProject(outDir)).join('\n')).not.toMatch(/UNUSED|PRIVATE/)
})

it('draws the shared part on both slides, with the colour, click and move of each', async () => {
  const { open, outDir } = await compileFixture(`${PROJECT}/${OUTLINE}`)
  const growth = readDrawing(outDir, open('tadpoles-become-frogs')!.content)
  const winter = readDrawing(outDir, open('frogs-winter-in-the-mud')!.content)

  expect(listLabels(growth)).toEqual(['Tadpole', 'Frog'])
  expect(growth).toContain('dr-teal dr-shaded')
  expect(growth).toMatch(/<path class="dr-box dr-green"[^>]* data-from="1"/)

  expect(listLabels(winter)).toEqual(['Mud', 'Frog'])
  expect(winter).toContain('data-moves="translate(0px,0px);translate(0px,190px)"')
  expect(winter).toContain('<g data-move="0"><path class="dr-box dr-blue"')
})

it('compiles the backup once it is restored', async () => {
  const folder = createProject()
  const outDir = createProject()
  cpSync(join(FIXTURES, PROJECT), folder, { recursive: true })
  copyFileSync(join(folder, '.frogs.backup-1.txt'), join(folder, OUTLINE))

  const { warnings } = await compileArticle(join(folder, OUTLINE), { outDir })
  const { slides, open, text } = readDeck(outDir, OUTLINE)

  expect(warnings).toEqual([])
  expect(slides.map(({ title }) => title)).toEqual(TITLES)
  expect(listLabels(readDrawing(outDir, open('frogs-winter-in-the-mud')!.content))).toEqual(['Mud', 'Frog'])
  expect(text).not.toContain('Winter comes')
})
