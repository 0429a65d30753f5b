/** In an adapted talk, an ID in `hide` hides today's chapter, or is an error. */
import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { resolveProjectPath } from '#base/paths'
import { buildReadingView } from '#compiler'
import { loadBaseArticle } from '../../packages/cli/src/deck/base-article.ts'
import { movedSlides } from '../../talk/article/moved-slides.ts'

async function compileSections(source: string): Promise<string[]> {
  const { base, config } = (await loadBaseArticle(source, { article: 'a.md' }))!
  return buildReadingView(source, { file: 'a.md', base, deckConfig: config }).passages.map(({ id }) => id)
}

const sectionsBySource = new Map<string, string[]>()

/** Compiles each adaptation of the talk once. */
async function listSections(frontmatter: string, body = ''): Promise<string[]> {
  const source = `---\nextends: kubernetes\n${frontmatter}\n---\n${body}`
  if (!sectionsBySource.has(source)) sectionsBySource.set(source, await compileSections(source))
  return sectionsBySource.get(source)!
}

it('hides a chapter with its subsections', async () => {
  expect(await listSections('hide: [then-and-now]')).not.toContain('ovh-and-french-market')
})

it('ends at the closing slide with the list in the guide', async () => {
  const guide = readFileSync(resolveProjectPath('docs/guide/adapting-the-talk.md'), 'utf8')
  const [, list] = /To end at the closing slide, write `(.+?)`/.exec(guide)!
  expect((await listSections(list!)).at(-1)).toBe('end')
})

it('rejects the ID of a slide that is now only a redirect', async () => {
  const ids = await listSections('lang: en')
  const id = Object.keys(movedSlides).find(name => !ids.includes(name))

  await expect(listSections(`hide: [${id}]`)).rejects.toThrow(`hide: no section has the ID "${id}"`)
})

it.each([
  ['Ports', 'ports'],
  ['French market', 'french-market'],
])('leaves the URL of an adapted talk’s own "%s" section to it', async (title, url) => {
  const ids = await listSections('', `\n## ${title}\n\nOur own text.\n`)
  expect(ids.filter(id => id.startsWith(url))).toEqual([url])
})

it('hides the market cases with a replaced then-and-now', async () => {
  const body = '\n## Ours {#then-and-now}\n\n<!-- slide: after then-and-now -->\n\nOur own text.\n'
  const ids = await listSections('hide: [then-and-now]', body)

  expect(ids).toContain('then-and-now')
  expect(ids).not.toContain('ovh-and-french-market')
})

it.each([
  ['<!-- slide: after the-service -->', 'the-service,mine'],
  ['<!-- slide: after who-got-up -->', 'who-got-up,mine'],
  ['', 'mine,sunrise,end,cheat-sheet'],
  ['<!-- slide: end Goodbye -->', 'mine,end,cheat-sheet'],
])('keeps a section with "%s" in the main talk', async (directive, order) => {
  const ids = await listSections('', `\n## Mine\n\n${directive}\n\nOur own text.\n`)
  expect(ids.join()).toContain(order)
})
