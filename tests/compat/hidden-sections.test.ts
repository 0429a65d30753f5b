/** In an adapted talk, an ID in `hide` must hide every section that it covered in any release. */
import { expect, it } from 'vitest'
import { buildReadingView } from '#compiler'
import { loadBaseArticle } from '../../packages/cli/src/deck/base-article.ts'
import { sampleCases } from '../../packages/compiler/test/sweep.ts'
import { movedSlides } from '../../talk/article/moved-slides.ts'
import { FIXTURES, readText } from './upgraded-clone.ts'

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

it('leaves the URL of an adapted talk’s own "Ports" section to it', async () => {
  const ids = await listSections('', '\n## Ports\n\nOur firewall allows two.\n')
  expect(ids.filter(id => id.startsWith('ports'))).toEqual(['ports'])
})
