/** A file that extends the talk. `podium slides --copy` of 0.15.0 printed its first section, which was then reworded. */
import { expect, it } from 'vitest'
import { readProject } from '../../packages/cli/test/run-podium.ts'
import { compileFixture } from './compile-fixture.ts'

const HIDDEN_IDS = ['hub', 'who-runs-what', 'then-and-now', 'ovh-and-french-market']

it('keeps the words, the order and the hidden slides of a file of 0.15.0', async () => {
  const { slides, open, outDir } = await compileFixture('0.15.0/project/ours.md')
  const ids: string[] = slides.map(({ frontmatter }) => frontmatter.routeAlias)
  const getNextId = (id: string) => ids[ids.indexOf(id) + 1]
  const etcd = open('map-etcd')!

  expect.soft(slides[0]!.frontmatter.author).toBe('Zoé Martin')
  expect.soft(etcd.title).toBe('etcd, the cluster’s memory')
  expect.soft(etcd.content).toContain('<EtcdKeys')
  expect
    .soft(etcd.frontmatter.captions)
    .toEqual([
      'Every object has its own key.',
      'A write needs a majority.',
      'In the control plane, only etcd stores data. Back it up.',
    ])
  expect.soft(etcd.note).toMatch(/from week 2\?\s+\[click\] It has three members.*\n\s*\[click\] Back it up\./)
  expect.soft(open('rolling-update')?.title).toBe('Ship a new version')
  expect.soft(open('our-lab')?.content).toBe('# Our lab has four nodes\n\nEach team gets its own namespace.')

  // A moved slide, a moved chapter and an added slide.
  expect.soft(getNextId('deployment-life')).toBe('rolling-update')
  expect.soft([getNextId('four-words'), getNextId('landscape')]).toEqual(['landscape', 'exams'])
  expect.soft(getNextId('two-layers')).toBe('our-lab')

  const published = Object.values(readProject(outDir)).join('\n')
  expect.soft(ids.filter(id => HIDDEN_IDS.includes(id))).toEqual([])
  expect.soft(published.match(/PRIVATE|Is this how it works|The French market/g)).toBeNull()
})
