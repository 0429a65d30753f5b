import type { DeckPlan, SlidePlan } from '../../src/compiler/plan.ts'
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { parseSync } from '@slidev/parser'
import { describe, expect, it } from 'vitest'
import { illustrateArticle, illustratePlan } from '../../src/cli/deck/illustrate.ts'
import { compile } from '../../src/compiler/compile.ts'
import { requestsOf } from '../../src/compiler/requests.ts'
import { projectRoot } from '../../src/files.ts'

/** What is said of a release's articles, plans and decks: only what has something else in its place. */
const told: Record<string, string[]> = {
  'fae557f': [
    'deck.config.ts: cover: there is no ClusterStar any more: ClusterStrand is shown',
    'deck.config.ts: memory: the scene etcd-raft takes members no more as it did: '
    + 'it shows three members, of which two are enough to write',
    expect.stringMatching(/^deck\.config\.ts: decides: the scene scheduler-decision takes pod no more as it did: /),
  ],
  '61ca5fd': [],
}

/** An article, a plan and a deck as this release accepted them; a link stands in tests/live/links.test.ts. */
describe.each(Object.keys(told))('what was written for %s', (release) => {
  const read = (name: string) =>
    readFileSync(join(projectRoot, 'tests/fixtures/released', `${release}.${name}`), 'utf8')

  it('compiles: its article and its plan', async () => {
    const file = `${release}.article.md`
    const source = read('article.md')
    const plan: DeckPlan = {
      article: file,
      language: 'en',
      output: 'slides.md',
      slides: JSON.parse(read('plan.json')) as Record<string, SlidePlan>,
    }
    const planned = await illustratePlan(plan, projectRoot)
    expect(planned.problems).toEqual(told[release])
    const marked = await illustrateArticle(requestsOf(source, file, () => undefined).requests, file, 'en')
    expect(marked.problems).toEqual([])
    for (const deck of [
      compile(source, { file, plan, illustrations: planned.illustrations }),
      compile(source, { file, illustrations: marked.illustrations }),
    ]) {
      expect(deck.warnings).toEqual([])
      expect(deck.slides.length).toBeGreaterThan(3)
    }
    // Each slide of the plan shows what it names, or what has its place.
    expect(planned.illustrations.size).toBe(Object.keys(plan.slides!).length)
  })

  it('finds the nodes that its plan lights in a diagram', () => {
    for (const { diagram, steps = [] } of Object.values(
      JSON.parse(read('plan.json')) as Record<string, SlidePlan>,
    ).filter(({ diagram }) => diagram)) {
      const drawing = readFileSync(join(projectRoot, 'talk/diagrams/drawn', `${diagram}.en.svg`), 'utf8')
      expect(steps.flat().filter(id => !drawing.includes(`data-node="${id}"`)), diagram).toEqual([])
    }
  })

  it('finds all that its deck names: layouts and components', () => {
    const { slides } = parseSync(read('slides.md'), 'slides.md')
    const names = slides.flatMap(({ frontmatter, content }) => [
      `src/slidev/layouts/${frontmatter.layout}`,
      ...[...content.matchAll(/<([A-Z]\w+)/g)].map(([, name]) => `components/${name}`),
    ])
    expect(names.filter(name => !existsSync(join(projectRoot, `${name}.vue`)))).toEqual([])
  })
})
