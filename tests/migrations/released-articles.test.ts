/** An outline's slides are the author's choice, so unlike a draft's, they keep their URLs, layouts and clicks. */
import { basename, join } from 'node:path'
import { expect, it } from 'vitest'
import { compileArticle } from '../../packages/cli/src/deck/compile.ts'
import { findIncludedFile } from '../../packages/cli/src/deck/include-lookup.ts'
import { saveDotfile } from '../../packages/cli/src/outline/outline-file.ts'
import { createProject, readProject } from '../../packages/cli/test/run-podium.ts'
import { FIXTURES, readText } from '../talk/create-clone.ts'
import { readDeck } from './read-deck.ts'

/** By outline: each slide's URL and layout in 0.10.0, or in its own release if that is later. */
const LAYOUTS = {
  '8beba6ae/course/2-builds.outline.md': {
    'cover': 'cover',
    'a-shared-cache-made-builds-3-faster': 'figures',
    'how-it-works': 'section',
    'every-build-takes-two-steps': 'steps',
    'try-it-on-1-project-first': 'statement',
    'what-to-copy': 'takeaways',
  },
  '0.9.0/project/lessons/01-soil/index.outline.md': {
    'cover': 'cover',
    'water': 'section',
    'sand-drains-faster': 'statement',
    'worms-need-compost': 'statement',
    'end': 'end',
  },
  '0.10.0/project/ending.outline.md': { 'cover': 'cover', 'a-claim': 'statement', 'end': 'end' },
  '0.10.0/project/pond.outline.md': {
    'cover': 'cover',
    'water': 'section',
    'code-and-a-drawing': 'stack',
    'a-drawing': 'picture',
    'code': 'code',
    'care': 'section',
    'a-photo': 'photo',
    'an-image-and-text': 'picture',
    'a-list': 'short-list',
    'a-last-claim': 'picture',
    'end': 'end',
  },
  '0.11.0/project/pump.outline.md': {
    'cover': 'cover',
    'a-pump-feeds-the-filter': 'code-drawing',
    'frogs-winter-in-the-mud': 'photo-half',
    'end': 'picture',
  },
  '0.12.0/project/pump.outline.md': {
    'cover': 'cover',
    'a-pump-feeds-the-filter': 'code-drawing',
    'the-pump-needs-little-power': 'statement',
    'end': 'short-list',
  },
  '0.13.0/project/pump.outline.md': {
    'cover': 'cover',
    'a-pump-feeds-the-filter': 'code',
    'stop-the-pump-before-the-frost': 'statement',
    'end': 'end',
  },
}

async function compileWithoutWarning(fixture: string) {
  const outDir = createProject()
  const { entry, warnings } = await compileArticle(join(FIXTURES, fixture), { outDir })
  expect(warnings).toEqual([])
  return { ...readDeck(outDir, basename(entry)), outDir }
}

it.each(Object.entries(LAYOUTS))('keeps the URLs and layouts of %s', async (outline, layouts) => {
  const { slides } = await compileWithoutWarning(outline)
  expect(slides.map(({ frontmatter }) => [frontmatter.routeAlias, frontmatter.layout])).toEqual(Object.entries(layouts))
})

it('keeps the clicks of an outline of 0.10.0', async () => {
  const { open, text, outDir } = await compileWithoutWarning('0.10.0/project/pond.outline.md')
  expect(text.match(/^\w*clicks:.*/gim)).toEqual(['itemClicks: 2'])

  // Neither has `at`, which would move its clicks.
  const { content } = open('code-and-a-drawing')!
  expect(content).toMatch(/```js \{1\|2\}\n[^<]*<Diagram name="[\w-]+" alt="[^"]*" \/>/)

  const drawing = readText(outDir, 'images', `${/name="([\w-]+)"/.exec(content)![1]}.svg`)
  expect(drawing.match(/data-(?:from|to)="\d+"/g)).toEqual(['data-from="1"', 'data-from="2"'])
})

it('keeps the theme, drawing, note and final claim of an outline that --with saved in 0.11.0', async () => {
  const { slides, open, outDir } = await compileWithoutWarning('0.11.0/project/pump.outline.md')
  expect(slides[0]!.frontmatter.look).toMatchObject({ theme: 'night', colours: ['#0b6e99'] })
  expect(open('frogs-winter-in-the-mud')?.note).toContain('Ask who has a pond.')
  expect(open('stop-the-pump-before-the-frost')).toBe(slides.at(-1))

  // The drawing's source is saved below the last slide.
  expect(slides.at(-1)!.content).not.toContain('```')
  const [, name] = /<Diagram name="([\w-]+)"/.exec(open('a-pump-feeds-the-filter')!.content)!
  const drawing = readText(outDir, 'images', `${name}.svg`)
  expect(drawing.match(/data-(?:from|to)="\d+"/g)).toEqual(['data-from="1"', 'data-from="1"'])
})

it('keeps the credit of an outline that --ask revised in 0.12.0, and publishes no remark or removed note', async () => {
  const { open, outDir } = await compileWithoutWarning('0.12.0/project/pump.outline.md')

  expect(open('the-pump-needs-little-power')?.frontmatter.slideCredit).toBe('Source: the meter')
  expect(Object.values(readProject(outDir)).join('\n')).not.toMatch(/PRIVATE|REMARK/)
})

it('keeps the script of an outline of 0.13.0, click by click', async () => {
  const { open } = await compileWithoutWarning('0.13.0/project/pump.outline.md')
  const { content, note } = open('a-pump-feeds-the-filter')!

  expect(open('cover')?.note).toContain('Who here has a pond?')
  expect(note).toMatch(/\*\*keep moving\*\*, so the pump starts first\.\s+\[click\] Only then/)
  expect(content).not.toContain('keep moving')
})

it('neither includes nor overwrites an outline’s backup of 0.12.0', () => {
  const name = '.pump.backup-1.txt'
  const backup = readText(FIXTURES, '0.12.0/project', name)
  const folder = createProject({ [name]: backup })
  const output = join(folder, 'pump.outline.md')

  saveDotfile({ output }, 'backup', 'A later version')

  expect(readText(folder, name)).toBe(backup)
  expect(findIncludedFile(output, name)).toBeUndefined()
})

it('reads the scene files, code files and code marks of 0.10.0, and publishes no more of them', async () => {
  const { open, outDir } = await compileWithoutWarning('0.10.0/project/files.md')

  expect(open('scheduler')?.content).toMatch(/"roomy".*"web"/)
  expect(open('files')?.content).toContain('<EtcdWatch')
  expect(open('region')?.content).toContain('```js\nstartPump()\n```')
  expect(open('lines')?.content).toContain('```js\nstopPump()\n```')
  expect(open('marks')?.content).toMatch(/startLine:12.*\n- replicas: 2\n\+ replicas: 5/)
  expect(Object.values(readProject(outDir)).join('\n')).not.toContain('PRIVATE')
})
