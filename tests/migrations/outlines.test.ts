/** `podium outline --ask "Write a script"` of 0.14.0 revised this outline, and saved its backup. */
import { copyFileSync, cpSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { compileArticle } from '../../packages/cli/src/deck/compile.ts'
import { saveOutline } from '../../packages/cli/src/outline/outline-file.ts'
import { createProject, readProject } from '../../packages/cli/test/run-podium.ts'
import { FIXTURES, readText } from '../talk/create-clone.ts'
import { compileFixture } from './compile-fixture.ts'
import { readDeck } from './read-deck.ts'

const PROJECT = join(FIXTURES, '0.14.0/project')
const OUTLINE = 'pump.outline.md'
const BACKUP = '.pump.backup-1.txt'
const SLIDES = [
  'cover',
  'a-pump-feeds-the-filter',
  'the-pump-needs-little-power',
  'stop-the-pump-before-the-frost',
  'end',
]

function copyProject(): string {
  const folder = createProject()
  cpSync(PROJECT, folder, { recursive: true })
  return folder
}

it('keeps the slides of an outline at their URLs, and publishes no comment', async () => {
  const { slides, open, outDir } = await compileFixture(`0.14.0/project/${OUTLINE}`)

  expect(slides.map(({ frontmatter }) => frontmatter.routeAlias)).toEqual(SLIDES)
  expect(open('a-pump-feeds-the-filter')?.content).toContain('pump.start()\nfilter.rinse()')
  expect(open('stop-the-pump-before-the-frost')?.content).toContain('Frogs spend the winter in the mud.')
  expect(Object.values(readProject(outDir)).join('\n')).not.toContain('PRIVATE')
})

it('keeps its script, click by click', async () => {
  const { open } = await compileFixture(`0.14.0/project/${OUTLINE}`)
  const { content, note } = open('a-pump-feeds-the-filter')!

  expect(open('cover')?.note).toContain('Who here has a pond?')
  expect(note).toMatch(/\*\*keep moving\*\*, so the pump starts first\.\s+\[click\] Only then/)
  expect(content).not.toContain('keep moving')
  expect(open('stop-the-pump-before-the-frost')?.note).toContain('give them **quiet**')
})

it('compiles the backup once it is restored', async () => {
  const folder = copyProject()
  const outDir = createProject()
  copyFileSync(join(folder, BACKUP), join(folder, OUTLINE))

  const { warnings } = await compileArticle(join(folder, OUTLINE), { outDir })
  const { slides, text } = readDeck(outDir, OUTLINE)

  expect(warnings).toEqual([])
  expect(slides.map(({ frontmatter }) => frontmatter.routeAlias)).toEqual(SLIDES)
  expect(text).not.toMatch(/PRIVATE|keep moving/)
})

it('keeps both earlier versions when the outline is revised again', async () => {
  const folder = copyProject()
  const output = join(folder, OUTLINE)
  const original = {
    file: output,
    bytes: readFileSync(output),
    deck: { failedFacts: [] } as never,
    verifyMerge: () => true,
  }

  await saveOutline(readText(output).replace('little power', 'hardly any power'), { output, original })

  expect(readText(output)).toContain('hardly any power')
  expect(readFileSync(join(folder, BACKUP))).toEqual(readFileSync(join(PROJECT, BACKUP)))
  expect(readFileSync(join(folder, '.pump.backup-2.txt'))).toEqual(readFileSync(join(PROJECT, OUTLINE)))
})
