import { cpSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { parseSync } from '@slidev/parser'
import { expect, it } from 'vitest'
import { compileCourse } from '../../packages/cli/src/course/compile-course.ts'
import { pasteLessonList } from '../../packages/cli/test/course/paste-lesson-list.ts'
import { createProject, readProject } from '../../packages/cli/test/run-podium.ts'
import { resolveMovedSlide } from '../../packages/client/src/migrations/resolve-moved-slide.ts'
import { FIXTURES } from '../talk/create-clone.ts'

interface ReleasedCourse {
  folder: string
  title: string
  /** By lesson URL: the slide URLs, which stored progress also names, and text that each slide showed. */
  lessons: Record<string, Record<string, string>>
}

const WEB_SERVICES: ReleasedCourse = {
  folder: '8beba6ae/course',
  title: 'Running web services',
  lessons: {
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
  },
}

/** Each lesson has its own folder. */
const GARDENING: ReleasedCourse = {
  folder: '0.9.0/project/lessons',
  title: 'Gardening',
  lessons: {
    'soil/': { 'sand-drains-faster': 'Measured at Rothamsted', 'worms-need-compost': 'says Rothamsted' },
    'seeds/': { sowing: 'href="../soil/"' },
    'pods/': { placement: `:captions='[null,"Which nodes remain?"]'` },
  },
}

it.each([WEB_SERVICES, GARDENING])('publishes $folder at the same URLs, without a warning', async released => {
  // The upgrade step for a course without a list.
  const [release = ''] = released.folder.split('/')
  const copy = createProject()
  cpSync(join(FIXTURES, release), join(copy, release), { recursive: true })
  await pasteLessonList(join(copy, released.folder))

  const { course, decks, problems } = await compileCourse([join(copy, released.folder)], { outDir: createProject() })
  expect(
    [...problems, ...decks.flatMap(deck => deck.problems)].filter(({ severity }) => severity !== 'notice'),
  ).toEqual([])
  expect(course[0]).toMatchObject({ language: 'en', title: released.title })
  expect(decks.map(({ lesson }) => lesson.folder)).toEqual(Object.keys(released.lessons))
  for (const [index, shown] of Object.values(released.lessons).entries()) {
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

it('shows the affiliations and the cover drawing of 0.9.0', async () => {
  const outDir = createProject()
  await compileCourse([join(FIXTURES, GARDENING.folder)], { outDir })
  const files = readProject(outDir)
  const getCover = (path: string) => parseSync(files[path]!, path).slides[0]!

  const cover = getCover('soil/soil.md')
  expect(cover.frontmatter.affiliations).toEqual(['Kew Gardens', 'Wisley College'])
  expect(getCover('seeds/seeds.md').frontmatter.affiliations).toEqual(['Millennium Seed Bank'])

  const name = /<Diagram name="(drawing-\w+)"/.exec(cover.content)?.[1]
  const drawing = files[`soil/images/${name}.svg`]
  expect(drawing).toMatch(/dr-blended dr-contrast/)
  expect(drawing).toMatch(/ dy="[1-9][\d.]*">2</)
})
