/** In an adapted talk, an ID in `hide` must hide every section that it covered in any release. */
import { expect, it } from 'vitest'
import { buildReadingView } from '#compiler'
import { loadBaseArticle } from '../../packages/cli/src/deck/base-article.ts'
import { sampleCases } from '../../packages/compiler/test/sweep.ts'
import { movedSlides } from '../../talk/article/moved-slides.ts'
import { FIXTURES, readText } from '../talk/create-clone.ts'

/** By release, the subsections of each ID that covered more than before. Add those of each new release. */
const released: Record<string, Record<string, string>> = JSON.parse(readText(FIXTURES, 'talk-sections.json'))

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

it.each(['en', 'fr'])('hides what each ID of the talk has ever covered, in %s', { tags: 'slow' }, async language => {
  const all = await listSections(`lang: ${language}`)
  const toCurrentId = (id: string) => (all.includes(id) ? id : (movedSlides[id]?.split('?')[0] ?? id))
  const published: string[] = []

  for (const [id, subsections] of Object.values(released).flatMap(ids => sampleCases(Object.entries(ids)))) {
    const sections = await listSections(`lang: ${language}\nhide: [${id}]`)
    const covered = [id, ...subsections.split(' ')].map(toCurrentId)
    published.push(...covered.filter(other => sections.includes(other)).map(other => `${id}: ${other}`))
  }

  // Add these to talk/article/former-sections.yaml.
  expect(published).toEqual([])
})

it.each([
  ['ovh-kaas', 'then-and-now'],
  ['bare-metal', 'then-and-now'],
  ['further-topics', 'then-and-now'],
  ['then-and-now', 'ovh-and-french-market'],
  ['ovh-kaas', 'ovh-and-french-market'],
  ['bare-metal', 'ovh-and-french-market'],
  ['take-home', 'cheat-sheet'],
  ['kube-proxy', 'the-service'],
  ['further-topics', 'rolling-update'],
  ['scheduler-decision', 'limits'],
  ['worker-node', 'probes'],
  ['own-nodes', 'version-skew'],
])('hiding %s also hides %s, which has text from it', async (hidden, id) => {
  expect(await listSections('lang: en')).toContain(id)
  expect(await listSections(`lang: en\nhide: [${hidden}]`)).not.toContain(id)
})

it('shows a section that has left a hidden chapter if `show` names it', async () => {
  const ids = await listSections('hide: [rollouts]\nshow: [rolling-update]')
  expect(ids).toContain('rolling-update')
  expect(ids).not.toContain('bad-rollout')
})

it('keeps the slides that moved to the appendix in a talk that hides the appendix, unless it hides them too', async () => {
  const ids = await listSections('hide: [more, lab, further-topics]')
  expect(ids[ids.indexOf('who-gets-up') + 1]).toBe('desired-state')
  expect(ids.slice(ids.indexOf('map-solutions'), ids.indexOf('when-something-breaks'))).toContain('own-nodes')
  expect(ids.at(-1)).toBe('end')

  const fewer = await listSections('hide: [further-topics, why-and-what, own-nodes]')
  expect(fewer.filter(id => ['desired-state', 'own-nodes', 'version-skew'].includes(id))).toEqual([])
})

it.each([
  ['desired-state', 'four-words', ''],
  ['own-nodes', 'when-something-breaks', ''],
  ['own-nodes', 'when-something-breaks', 'hide: [own-nodes]'],
])('keeps a section that follows %s before %s (%s)', async (anchor, next, frontmatter) => {
  const ids = await listSections(frontmatter, `\n## Mine\n\n<!-- slide: after ${anchor} -->\n\nOur own text.\n`)
  expect(ids.indexOf('mine')).toBeGreaterThan(Math.max(ids.indexOf(anchor), ids.indexOf('who-gets-up')))
  expect(ids.indexOf('mine')).toBeLessThan(ids.indexOf(next))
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

it('ends with the cheat sheet and the closing slide if the rest is hidden', async () => {
  expect((await listSections('lang: en')).join()).toContain('end,cheat-sheet')

  const ids = await listSections('hide: [more, lab, further-topics, desired-state, own-nodes]')
  expect(ids.slice(-3)).toEqual(['cheat-sheet', 'sunrise', 'end'])
})

it.each([
  ['<!-- slide: after cheat-sheet -->', 'cheat-sheet,mine,sunrise,end'],
  ['<!-- slide: after the-service -->', 'the-service,mine'],
  ['<!-- slide: after who-got-up -->', 'who-got-up,mine'],
  ['', 'mine,sunrise,end,cheat-sheet'],
  ['<!-- slide: end Goodbye -->', 'mine,end,cheat-sheet'],
])('keeps a section with "%s" in the main talk', async (directive, order) => {
  const ids = await listSections('', `\n## Mine\n\n${directive}\n\nOur own text.\n`)
  expect(ids.join()).toContain(order)
})
