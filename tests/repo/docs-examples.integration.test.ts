import { copyFileSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { parseSync } from '@slidev/parser'
import { expect, it } from 'vitest'
import { resolveProjectPath } from '#base/paths'
import { compileArticle } from '../../packages/cli/src/deck/compile.ts'
import { createProject } from '../../packages/cli/test/run-podium.ts'
import { listPages, readCodeBlocks } from './read-docs.ts'

/** Not articles of their own: a custom slide, a course's index, a link to a lesson, an outline, a part of the talk. */
const RE_INCOMPLETE = /^layout: |^---\n(?:.+\n)+---(?![\s\S])|\]\(\d\d-[\w-]+\.md|^source: |slide: captions/m
/** One section, which asks to have no slide. */
const RE_WITHOUT_SLIDE = /^#+ .+\n\n<!-- slide: (?:hide|text) -->(?![\s\S]*\n#)/m
const RE_FIGURE = /^```(?:scene|exercise|mermaid)$|slide: (?:scene|exercise|recording) /gm
const RE_HEADING_OR_ITEM = /^(?:#{1,6}|-|\d\.) (?:\*\*|\[[ x]\] )?([^*{\n]+)/gm

const COPIED_FIXTURES = {
  'logo.png': 'articles/red.png',
  'demo.png': 'articles/red.png',
  'demo.mp4': 'media-metadata/clip.mp4',
  'demo.mov': 'media-metadata/clip.mp4',
  'rollout.story': 'released/79d6fb1c/lesson/rollout.story',
}

const DRAWINGS = Object.fromEntries(
  Array.from(
    readFileSync(resolveProjectPath('docs/guide/drawings.md'), 'utf8').matchAll(/^```svg \[(.+)\]\n([^`]+)/gm),
    ([, name, source]) => [name!, source!],
  ),
)

/** This guide's examples are one file, which tests/talk/adapting-guide.integration.test.ts compiles. */
const pages = listPages().filter(page => page !== 'docs/guide/adapting-the-talk.md')

const examples = pages.flatMap(page => {
  const inline = readFileSync(resolveProjectPath(page), 'utf8').match(/(?<=`)slide: scene [a-z-]+, input [^`]+/g) ?? []
  return [...readCodeBlocks(page, 'markdown'), ...inline.map(directive => `<!-- ${directive} -->`)]
    .filter(source => !RE_INCOMPLETE.test(source))
    .map((source, at) => ({ name: `${page}, example ${at + 1}`, source }))
})

it.each(examples)('compiles $name without a warning, and shows its content', async ({ source }) => {
  const folder = createProject({
    // A directive needs a heading to apply to, and an article's only heading would be its title.
    'a.md': /^<!--[^>]*-->$/.test(source) || RE_WITHOUT_SLIDE.test(source) ? `## Example\n\n${source}` : source,
    'refs.bib': '@misc{ongaro2014, author = {Diego Ongaro}, title = {Consensus}, year = 2014}',
    ...DRAWINGS,
    'try.slide.md': '# Your turn',
    'web.yaml': '{ kind: Pod, metadata: { name: web }, spec: { containers: [{ name: web, image: nginx }] } }',
    'retry.go': 'attempts++\n'.repeat(12),
  })
  for (const [name, fixture] of Object.entries(COPIED_FIXTURES))
    copyFileSync(resolveProjectPath(`tests/fixtures/${fixture}`), join(folder, name))
  const { text = '', warnings } = await compileArticle(join(folder, 'a.md'), {
    outDir: join(folder, 'decks'),
    language: 'en',
    check: true,
  })
  expect(warnings).toEqual([])

  const shown = parseSync(text, 'a.md').slides.map(({ content }) => content)
  if (RE_WITHOUT_SLIDE.test(source))
    return expect(shown.join('\n')).not.toContain(/^#+ ([^{\n]+)/.exec(source)![1]!.trim())

  const prose = source.replace(/^```[\s\S]+?^```/gm, '')
  for (const [, words = ''] of prose.matchAll(RE_HEADING_OR_ITEM)) expect(shown.join('\n')).toContain(words.trim())
  const figures = shown.filter(content => /^<[A-Z]/m.test(content))
  expect(figures.length).toBeGreaterThanOrEqual(source.match(RE_FIGURE)?.length ?? 0)
})
