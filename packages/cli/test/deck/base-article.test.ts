// @module-tag slow
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { resolveProjectPath } from '#base/paths'
import { compileArticle } from '../../src/deck/compile.ts'
import { readSlides } from '../../src/slidev/restore-deck.ts'
import { createProject } from '../run-podium.ts'

const decodeEntities = (text = '') => text.replace(/&#(\d+);/g, (_, code) => String.fromCharCode(code))

/** The committed decks must lose nothing but their line numbers. */
const readComparable = async (path: string) =>
  (await readSlides(path)).slice(1).map(({ content, note, frontmatter: { source, ...frontmatter } }) => ({
    content,
    note: decodeEntities(note),
    frontmatter,
  }))

const DECKS: [language: string, committed: string][] = [
  ['en', 'slides.md'],
  ['fr-CA', 'slides.fr.md'],
]

it.each(DECKS)("has the talk's slides and dependencies in %s", { timeout: 180_000 }, async (language, committed) => {
  const folder = createProject({
    'own.md': `\uFEFF---\r\nextends: kubernetes\r\nlang: ${language}\r\n---\r\n`,
    'night.story': "Not the talk's recording",
  })
  const deck = await compileArticle(join(folder, 'own.md'), { outDir: join(folder, 'out') })
  expect(deck.problems).toEqual([])
  expect(await readComparable(deck.entry)).toEqual(await readComparable(resolveProjectPath(committed)))
  const [[own], [talk]] = await Promise.all([readSlides(deck.entry), readSlides(resolveProjectPath(committed))])
  expect(talk!.frontmatter).toMatchObject({ look: own!.frontmatter.look, moved: own!.frontmatter.moved })
  const article = `talk/article/introducing-kubernetes-architecture.${language.slice(0, 2)}.md`
  const inputs = [article, 'deck.config.ts', 'talk/article/night.story'].map(resolveProjectPath)
  expect(deck.dependencies).toEqual(expect.arrayContaining(inputs))
})

it('hides only the cloud controller with its chapter', { timeout: 180_000 }, async () => {
  const folder = createProject({ 'own.md': '---\nextends: kubernetes\nhide: [components-cloud]\n---\n' })
  const deck = await compileArticle(join(folder, 'own.md'), { outDir: join(folder, 'out') })
  const listIds = async (path: string) => (await readSlides(path)).map(({ frontmatter }) => frontmatter.routeAlias)

  const all = await listIds(resolveProjectPath('slides.md'))
  expect(await listIds(deck.entry)).toEqual(all.filter(id => id !== 'cloud-tasks'))
})
