import type { DeckEntry, SlideConfig } from '#compiler/config'
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { parseSync } from '@slidev/parser'
import { describe, expect, it } from 'vitest'
import { projectRoot } from '#base/paths'
import { collectAssetRequests, compile } from '#compiler'
import { findComponentFile } from '../../packages/cli/src/component-files.ts'
import {
  resolveArticleIllustrations,
  resolveConfigIllustrations,
} from '../../packages/kubernetes/src/deck/resolve-illustrations.ts'

/** The only notices allowed for each release are about features that were replaced. */
const EXPECTED_NOTICES: Record<string, string[]> = {
  'fae557f': [
    'deck.config.ts: cover: ClusterStar was removed, so ClusterStrand is shown instead',
    'deck.config.ts: memory: the scene etcd-raft no longer supports members in this form: ' +
      'it shows three members, of which two are enough to write',
  ],
  '61ca5fd': [],
}

/** Each release has an article, a config and a deck as fixtures. Cluster links are tested in packages/live/test/. */
describe.each(Object.keys(EXPECTED_NOTICES))('content written for %s', release => {
  const read = (name: string) =>
    readFileSync(join(projectRoot, 'tests/fixtures/released', `${release}.${name}`), 'utf8')

  it('compiles the article and the config', async () => {
    const file = `${release}.article.md`
    const source = read('article.md')
    const deckConfig: DeckEntry = {
      article: file,
      language: 'en',
      output: 'slides.md',
      slides: JSON.parse(read('plan.json')) as Record<string, SlideConfig>,
    }
    const planned = await resolveConfigIllustrations(deckConfig, projectRoot)
    expect(planned.problems).toEqual(EXPECTED_NOTICES[release])
    const marked = await resolveArticleIllustrations(
      collectAssetRequests(source, file, () => undefined).requests,
      file,
      'en',
    )
    expect(marked.problems).toEqual([])
    for (const deck of [
      compile(source, { file, plan: deckConfig, illustrations: planned.illustrations }),
      compile(source, { file, illustrations: marked.illustrations }),
    ]) {
      expect(deck.warnings).toEqual([])
      expect(deck.slides.length).toBeGreaterThan(3)
    }
    // Every configured slide gets its illustration or a replacement.
    expect(planned.illustrations.size).toBe(Object.keys(deckConfig.slides!).length)
  })

  it('finds the diagram nodes that the config highlights', () => {
    for (const { diagram, steps = [] } of Object.values(
      JSON.parse(read('plan.json')) as Record<string, SlideConfig>,
    ).filter(({ diagram }) => diagram)) {
      const drawing = readFileSync(join(projectRoot, 'talk/diagrams/drawn', `${diagram}.en.svg`), 'utf8')
      expect(
        steps.flat().filter(id => !drawing.includes(`data-node="${id}"`)),
        diagram,
      ).toEqual([])
    }
  })

  it('finds every layout and component that the deck uses', () => {
    const { slides } = parseSync(read('slides.md'), 'slides.md')
    const layouts = slides.map(({ frontmatter }) => `packages/client/src/slidev/layouts/${frontmatter.layout}.vue`)
    const tags = slides.flatMap(({ content }) => [...content.matchAll(/<([A-Z]\w+)/g)].map(([, name]) => name!))
    expect(layouts.filter(file => !existsSync(join(projectRoot, file)))).toEqual([])
    expect(tags.filter(tag => !findComponentFile(tag))).toEqual([])
  })
})
