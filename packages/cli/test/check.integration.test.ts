import { join } from 'node:path'
import { expect, it } from 'vitest'
import { createProject, readProject, runPodium } from './run-podium.ts'

const FILES = {
  'warns.md':
    '---\nlang: en\ntitle: Pond\n---\n\n## A\n\n![](gone.png)\n\n## B\n\n<!-- slide: scene nope -->\n\nText.\n',
  'broken.md': '+++\ntitle = Third\n+++\n',
}

it('reports the problems of every article as JSON, and writes nothing', () => {
  const folder = createProject(FILES)
  const { status, stdout, stderr } = runPodium('check warns.md broken.md --json', folder)
  expect({ status, stderr }).toEqual({ status: 1, stderr: '' })
  expect(JSON.parse(stdout)).toMatchObject({
    ok: false,
    problems: [
      { severity: 'error', code: 'invalid-article', file: 'broken.md', line: 2 },
      {
        severity: 'warning',
        code: 'image-not-loaded',
        file: 'warns.md',
        line: 8,
        message: expect.stringContaining('gone.png'),
      },
      { severity: 'warning', code: 'illustration', file: 'warns.md', line: 12 },
    ],
    decks: [
      {
        article: 'warns.md',
        title: 'Pond',
        language: 'en',
        slideList: expect.arrayContaining([expect.objectContaining({ title: 'B', line: 14, words: 2 })]),
      },
    ],
  })
  expect(readProject(folder)).toEqual(FILES)
})

it('fails on warnings only with --strict', () => {
  const folder = createProject(FILES)
  const result = runPodium('check warns.md', folder)
  expect(result).toMatchObject({
    status: 0,
    stdout: expect.stringMatching(/^.*podium outline.*\n0 errors, 2 warnings\n$/),
  })
  expect(result.stderr).toMatch(/^warns\.md:8: warning: .*\nwarns\.md:12: warning: .*\n$/)
  expect(runPodium('check warns.md --strict', folder)).toEqual({ ...result, status: 1 })
})

it('notes that slide: hide covers subsections, without failing --strict', () => {
  const hide = '<!-- slide: hide -->'
  const createArticle = (marker: string) =>
    `---\nlang: en\n---\n\n## A\n\n${hide}\n\n### B\n\n${marker}\n\nText.\n\n## C\n\nText.\n`
  const folder = createProject({ 'implicit.md': createArticle(''), 'explicit.md': createArticle(hide) })
  expect(runPodium('check implicit.md explicit.md --strict', folder)).toMatchObject({
    status: 0,
    stderr:
      'implicit.md:7: note: slide: hide also hides 1 subsection. To hide less, use slide: hide start and slide: hide end\n',
  })
})

it('checks every lesson of a folder, although one is invalid', () => {
  const project = createProject({
    'lessons/index.md': '---\nlessons: [1-a.md, 2-b.md, 3-broken.docx]\n---\n',
    'lessons/1-a.md': '---\nlang: en\n---\n\n# A\n\n## Start\n\n[B](2-b.md#start) and [C](4-c.md).\n',
    'lessons/2-b.md': '---\nlang: en\n---\n\n# B\n\n## Start\n\nText.\n',
    'lessons/3-broken.docx': 'not a ZIP file',
  })
  const { status, stdout } = runPodium('check lessons --json', project)
  const { problems, decks } = JSON.parse(stdout)
  expect(status).toBe(1)
  expect(decks).toMatchObject([{ title: 'A' }, { title: 'B' }])
  expect(problems).toMatchObject([
    { file: join('lessons', '1-a.md'), code: 'broken-link', message: expect.stringContaining('link to 4-c.md') },
    { file: join('lessons', '3-broken.docx'), severity: 'error' },
  ])
})

it('names the dialects that apply, and what selected them', () => {
  const folder = createProject({
    '.obsidian/app.json': '{}',
    'notes/pond.md': '---\nlang: en\n---\n\n# Pond\n\n## See [[Frogs]]\n\nIt is H~2~O.\n',
  })
  const { stdout, stderr } = runPodium('check notes/pond.md', folder)
  expect(stdout + stderr).toContain('notes/pond.md: read with the dialects superscripts (line 9), obsidian (.obsidian)')

  const [deck] = JSON.parse(runPodium('check notes/pond.md --json', folder).stdout).decks
  expect(deck.dialects).toContainEqual({ name: 'obsidian', reason: '.obsidian' })
  expect(deck.slideList).toContainEqual(expect.objectContaining({ title: 'See Frogs' }))
})
