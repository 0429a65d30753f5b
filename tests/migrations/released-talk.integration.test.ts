import * as fs from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { sampleCases } from '../../packages/compiler/test/sweep.ts'
import { readDeck } from './read-deck.ts'
import { createClone, FIXTURES, getReleasedTalk, readText, runNode } from '../talk/create-clone.ts'

it.each(
  sampleCases(
    [
      ['79d6fb1c', 'control-plane'],
      ['8beba6ae', 'core-components'],
    ] as const,
    1,
  ),
)("compiles the talk's config and article of %s", (release, diagram) => {
  const talk = getReleasedTalk(release)
  const clone = createClone()
  for (const path of ['deck.config.ts', 'talk/article'])
    fs.cpSync(join(talk, path), join(clone, path), { recursive: true })
  const { status, stderr } = runNode(
    clone,
    'packages/cli/src/podium.ts',
    'deck',
    '--lang',
    'en',
    '--strict',
    '--out',
    'out',
  )
  expect(status, stderr).toBe(0)
  const { open } = readDeck(join(clone, 'out'), 'slides.md')
  const ids: string[] = JSON.parse(readText(FIXTURES, 'slides.json'))[release]
  expect(ids.filter(id => !open(id))).toEqual([])
  expect(open('who-gets-up')).toMatchObject({
    content: expect.stringContaining('<Street'),
    frontmatter: { night: true, clock: ['3:06', '3:07', '3:13'] },
  })
  expect(open('node-lost')?.content).toContain('<Scene name="node-lost"')
  expect(open('control-plane')?.content).toContain(`<Diagram name="${diagram}"`)
})
