import { expect, it } from 'vitest'
import { resolveProjectPath } from '#base/paths'
import { borrowCaptions } from '../../packages/cli/src/slidev/borrow-captions.ts'
import { readSlides, restoreDeck } from '../../packages/cli/src/slidev/restore-deck.ts'
import { usesCluster } from '../../packages/kubernetes/src/site/uses-cluster.ts'
import { findSceneRequests } from '../../packages/kubernetes/src/vite/scene-imports.ts'

it.each([
  ['<EtcdWatch/>', 'etcd-watch', { part: true }],
  ['<SchedulerDecision />', 'scheduler-decision', undefined],
  [
    '<SchedulerDecision\n  points\n  :pod="{ cpu:4, memory: \'1Gi\', }"\n/>',
    'scheduler-decision',
    { pod: { cpu: 4, memory: '1Gi' }, points: true },
  ],
  ['<Scene name="scheduler-decision" :input="{ points: false }" />', 'scheduler-decision', { points: false }],
])('%j plays its scene', (tag, name, input) => {
  expect(findSceneRequests(tag)).toEqual([{ name, input: JSON.stringify(input), language: 'en' }])
  expect(usesCluster(tag)).toBe(true)
})

it.each([
  ['<EtcdKeys view="members" />', 'fr-CA', 'EtcdKeys/members', 'slides.fr.md'],
  ['<EtcdKeys view="members" />', 'FR', 'EtcdKeys/members', 'slides.fr.md'],
  ['<etcd-keys view="members" />', 'de', 'EtcdKeys/members', 'slides.md'],
  ['<Street view="morning" />', 'en', 'Street/morning', 'slides.md'],
  ['<Diagram name="own-nodes" />', 'en', 'Diagram/own-nodes', 'slides.md'],
  ['<MarkedFile of="workshop.yaml" drawn />', 'en', 'MarkedFile', 'slides.md'],
])('%s borrows the talk’s captions (%s)', async (tag, language, key, deck) => {
  const [name, variant = ''] = key.split('/')
  const slides = await readSlides(resolveProjectPath(deck))
  const lender = slides.find(({ content }) => content.includes(`<${name} `) && content.includes(variant))!

  const frontmatter: Record<string, any> = {}
  borrowCaptions(tag, frontmatter, language)
  expect(Object.keys(frontmatter.borrowedCaptions)).toEqual([key])
  expect(frontmatter.borrowedCaptions[key]).toEqual([...lender.frontmatter.captions])
})

it('publishes only the marked lines of a note that was edited by hand', async () => {
  const deck =
    '---\nconfig: deck.config.ts\n---\n\n# A\n\n<!--\nMine\nand more\n<article>\nPublic\n</article>\nPrivate\n-->\n'
  const restored = await restoreDeck(deck.replaceAll('\n', '\r\n'), 'slides.md')
  expect(restored).toContain('"articleNotes": [[3,3]]')
  expect(restored).toContain('Mine\nand more\nPublic\nPrivate')
})
