import type { DeckPlayground } from '../../packages/cli/src/extension.ts'
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { resolveProjectPath } from '#base/paths'
import { buildReadingView } from '#compiler'
import { parseExercise } from '#compiler/exercises'
import talk from '../../deck.config.ts'
import { renderForReadingView } from '../../packages/kubernetes/src/reading-view/render-for-reading-view.ts'
import { collectExercises } from '../../packages/kubernetes/src/site/collect-exercises.ts'
import { describePlayground } from '../../packages/kubernetes/src/site/describe-playground.ts'
import { readBuiltInExercises } from '../../packages/kubernetes/src/vite/exercises.ts'

function createLesson(file: string, ids: string[], builtInIds: string[] = []): DeckPlayground {
  const [lesson = '', language = 'en'] = file.replace(/\.md$/, '').split('.')
  const exercises = ids.map(id => parseExercise(`id: ${id}\ngoal: ${file}\nsolved: pods`))
  return { isNeeded: true, file, lesson, language, exercises, builtInIds }
}

function listIds(decks: DeckPlayground[], language: string, isCourse = true): string[] {
  return collectExercises(decks, isCourse)[language]!.flatMap(({ id, isUnlisted }) => (isUnlisted ? [] : [id]))
}

it('merges the lessons, and uses the original of a lesson that has no translation', () => {
  const decks = [createLesson('a.md', ['one']), createLesson('a.fr.md', ['un']), createLesson('b.md', ['two'])]
  expect(listIds(decks, 'en')).toEqual(['one', 'two'])
  expect(listIds(decks, 'fr')).toEqual(['un', 'two'])
  expect(collectExercises(decks, true).en).toContainEqual(expect.objectContaining({ id: 'un', isUnlisted: true }))
})

it('lists only the built-in exercises that a course offers, and all of them on another site', () => {
  const decks = [createLesson('a.md', ['one'], ['typo']), createLesson('b.md', [], ['typo', 'scale'])]
  expect(listIds(decks, 'en')).toEqual(['one', 'scale', 'typo'])
  expect(listIds(decks.slice(0, 1), 'en', false)).toHaveLength(16)
})

it('rejects an ID that two lessons use, but not one that a translation repeats', () => {
  const first = createLesson('a.md', ['scale'])
  expect(listIds([first, createLesson('a.fr.md', ['scale'])], 'fr')).toEqual(['scale'])
  for (const other of [createLesson('b.md', ['scale']), createLesson('b.md', [], ['scale'])])
    expect(() => collectExercises([first, other], true)).toThrow(/^a\.md: .*"scale" is also used in b\.md\. .*$/)
})

it('finds every built-in exercise in the talk', async () => {
  const deck = { entry: resolveProjectPath('slides.md'), config: talk.decks[0], language: 'en', title: '' }
  const { builtInIds } = await describePlayground(deck)
  expect(builtInIds).toEqual(readBuiltInExercises('en').map(({ id }) => id))
})

it('describes a deck without the solutions, and offers nothing for a heading in an unrelated lesson', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'podium-playground-'))
  onTestFinished(() => rm(folder, { recursive: true }))
  const [entry, path] = [join(folder, 'slides.md'), join(folder, 'a.md')]
  await writeFile(entry, '---\nrouteAlias: cheat-sheet\n---\n\n# Cheat sheet\n')
  await writeFile(path, '# A\n\n```exercise\ntitle: Mine\ngoal: Go.\nsolved: pods\nsolution: secret\n```\n')
  const deck = { entry, language: 'en', title: 'A' }
  expect(await describePlayground(deck)).toMatchObject({ isNeeded: false, builtInIds: [] })
  const described = await describePlayground({ ...deck, article: 'a.md', path })
  expect(described).toMatchObject({ isNeeded: true, file: 'a.md', exercises: [{ id: 'mine', part: 'A' }] })
  expect(JSON.stringify(described)).not.toContain('secret')
  expect(described.builtInIds).toEqual([])
  const outline = { article: 'a.outline.md', path: entry, citedArticle: { article: 'a.md', path } }
  expect(await describePlayground({ ...deck, ...outline })).toMatchObject({
    isNeeded: true,
    exercises: [{ id: 'mine' }],
  })
})

it('offers an exercise after the talk’s heading, but not after an essay’s with the same ID', async () => {
  const reading = buildReadingView('# Git\n\n## Cheat sheet\n\nCommit often.\n', { file: 'a.md' })
  const countOffers = async (slides?: Record<string, object>) => {
    const config = slides && { ...talk.decks[0]!, slides }
    return (await renderForReadingView(reading, { config, hasPlayground: true })).exercises.get('cheat-sheet')?.length
  }
  expect(await countOffers()).toBe(0)
  expect(await countOffers({ 'cheat-sheet': {} })).toBe(1)
})
