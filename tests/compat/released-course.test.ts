import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { parseSync } from '@slidev/parser'
import { expect, it } from 'vitest'
import { compileCourse } from '../../src/build/course/compile-course.ts'
import { resolveMovedSlide } from '../../src/slidev/client/resolve-moved-slide.ts'
import { createProject } from '../cli/run-podium.ts'
import { FIXTURES } from './upgraded-clone.ts'

/** By lesson URL: the slide URLs, which stored progress also names, and text that each slide showed. */
const LESSONS = {
  'replicas/': {
    'why': 'One pod can fail',
    'scale': '<Scene name="block-',
    'practice': 'Your turn',
    'scale-web-to-five-pods': 'id="five-pods"',
  },
  'replicas.fr/': { why: 'Un pod peut tomber' },
  'builds/': {
    'a-shared-cache-made-builds-3-faster': '18 min',
    'how-it-works': 'How it works',
    'every-build-takes-two-steps': 'Unpack the matching archive',
    'try-it-on-1-project-first': 'Start with your slowest build.',
    'what-to-copy': 'Never cache secrets',
  },
  'metrics/': { 'what-to-count': 'Count the requests that fail.' },
}

it('publishes a course and an outline of 8beba6ae at the same URLs, without a warning', async () => {
  const { course, decks, problems } = await compileCourse([join(FIXTURES, '8beba6ae/course')], {
    outDir: createProject(),
  })
  expect(
    [...problems, ...decks.flatMap(deck => deck.problems)].filter(({ severity }) => severity !== 'notice'),
  ).toEqual([])
  expect(course[0]).toMatchObject({ language: 'en', title: 'Running web services' })
  expect(decks.map(({ lesson }) => lesson.folder)).toEqual(Object.keys(LESSONS))
  for (const [index, shown] of Object.values(LESSONS).entries()) {
    const { entry } = decks[index]!
    const { slides } = parseSync(readFileSync(entry, 'utf8'), entry)
    const contents = Object.fromEntries(slides.map(({ frontmatter, content }) => [frontmatter.routeAlias, content]))
    for (const [id, text] of Object.entries(shown)) {
      const target = resolveMovedSlide(id, slides[0]!.frontmatter.moved ?? {}, name => name in contents)
      expect(target && contents[target.slide], id).toContain(text)
    }
    expect(Object.values(contents).join('\n')).not.toContain('PRIVATE')
  }
})
