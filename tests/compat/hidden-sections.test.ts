/** In an adapted talk, an ID in `hide` must hide every section that it covered in any release. */
import { expect, it } from 'vitest'
import { buildReadingView } from '#compiler'
import { loadBaseArticle } from '../../src/build/deck/base-article.ts'
import { movedSlides } from '../../talk/article/moved-slides.ts'
import { FIXTURES, readText } from './upgraded-clone.ts'

/** By release, the subsections of each ID that covered more than before. Add those of each new release. */
const released: Record<string, Record<string, string>> = JSON.parse(readText(FIXTURES, 'talk-sections.json'))

async function listSections(frontmatter: string): Promise<string[]> {
  const source = `---\nextends: kubernetes\n${frontmatter}\n---\n`
  const { base, config } = (await loadBaseArticle(source, { article: 'a.md' }))!
  return buildReadingView(source, { file: 'a.md', base, deckConfig: config }).passages.map(({ id }) => id)
}

it.each(['en', 'fr'])('hides what each ID of the talk has ever covered, in %s', async language => {
  const all = await listSections(`lang: ${language}`)
  const toCurrentId = (id: string) => (all.includes(id) ? id : (movedSlides[id]?.split('?')[0] ?? id))
  const published: string[] = []

  for (const [id, subsections] of Object.values(released).flatMap(Object.entries)) {
    const sections = await listSections(`lang: ${language}\nhide: [${id}]`)
    const covered = [id, ...subsections.split(' ')].map(toCurrentId)
    published.push(...covered.filter(other => sections.includes(other)).map(other => `${id}: ${other}`))
  }

  // Add these to talk/article/former-sections.yaml.
  expect(published).toEqual([])
})
