import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { parseSync } from '@slidev/parser'
import { expect, it } from 'vitest'
import { compileArticle } from '../../src/build/deck/compile.ts'
import { resolveProjectPath } from '../../src/paths.ts'
import { createProject } from '../cli/run-podium.ts'

const readSlides = (path: string) =>
  parseSync(readFileSync(path, 'utf8'), path)
    .slides.slice(1)
    .map(({ content, note, frontmatter: { source, ...frontmatter } }) => ({ content, note, frontmatter }))

it.each([
  ['en', 'slides.md'],
  ['fr-CA', 'slides.fr.md'],
])("has the talk's slides and dependencies in %s", { timeout: 180_000 }, async (language, committed) => {
  const folder = createProject({
    'own.md': `\uFEFF---\r\nextends: kubernetes\r\nlang: ${language}\r\n---\r\n`,
    'night.story': "Not the talk's recording",
  })
  const deck = await compileArticle(join(folder, 'own.md'), { outDir: join(folder, 'out') })
  expect(deck.problems).toEqual([])
  expect(readSlides(deck.entry)).toEqual(readSlides(resolveProjectPath(committed)))
  const article = `talk/article/introducing-kubernetes-architecture.${language.slice(0, 2)}.md`
  const inputs = [article, 'deck.config.ts', 'talk/article/night.story'].map(resolveProjectPath)
  expect(deck.dependencies).toEqual(expect.arrayContaining(inputs))
})
