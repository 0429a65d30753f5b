/** snippets/nodes.yaml in the format of 8beba6ae. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { sampleCases } from '../../packages/compiler/test/sweep.ts'
import { selectMarkedText } from '../../packages/components/src/scheduler/input/legacy-nodes.ts'
import { parseSnippet } from '../../packages/components/src/scheduler/input/parse-snippet.ts'
import { createClone, FIXTURES, readText, runNode } from '../talk/create-clone.ts'

const released = readText(FIXTURES, '8beba6ae/nodes.yaml')
const current = readText(FIXTURES, '9d3ebe8a/nodes.yaml')

const SLIDES = {
  'which-node': { component: 'NodeJars', props: { tells: 'question' } },
  'scheduler-decision': { component: 'SchedulerDecision' },
}

/** Compiles the talk's two slides that use the nodes. */
function compileTalk(nodes: string): ReturnType<typeof runNode> {
  const clone = createClone()
  writeFileSync(join(clone, 'snippets/nodes.yaml'), nodes)
  const decks = [{ article: 'nodes.md', language: 'en', output: 'nodes.slides.md', slides: SLIDES }]
  const sections = Object.keys(SLIDES).map(id => `## ${id}\n\nText.\n`)
  writeFileSync(join(clone, 'nodes.md'), ['# Nodes\n', ...sections].join('\n'))
  writeFileSync(join(clone, 'deck.config.ts'), `export default ${JSON.stringify({ decks })}`)

  return runNode(clone, 'packages/cli/src/podium.ts', 'deck', '--strict', '--lang', 'en')
}

it.each([
  ['as released', released],
  ['with one node', released.split('---')[0]!],
  ['with eight nodes', `${released}---\n${released}`],
  ['with a BOM, CRLF and empty documents', `\uFEFF---\n${released}---\n`.replaceAll('\n', '\r\n')],
])('keeps the story’s nodes for manifests %s', (_, text) => {
  expect(parseSnippet('nodes.yaml', text)).toEqual(parseSnippet('nodes.yaml', current))
})

it('compiles the talk with edited manifests, and says that the scheduler doesn’t read them', () => {
  const { status, stderr } = compileTalk(released.replace('"2"', '"64"'))
  expect(stderr.trim().split('\n')).toEqual([expect.stringContaining('snippets/nodes.yaml:1: note: Node manifests')])
  expect(status).toBe(0)
})

it.each(
  sampleCases<[string, RegExp]>(
    [
      ['', /snippets\/nodes\.yaml: /],
      ['- { name: a', /^snippets\/nodes\.yaml:1: error: invalid YAML/],
      ['- { name: a, cpu: many, memory: 1Gi }', /snippets\/nodes\.yaml: /],
      ['kind: Node\n---\nname: a', /^snippets\/nodes\.yaml:1: error: expected one YAML document/],
    ],
    1,
  ),
)('reports %j in one line', (text, message) => {
  const { status, stderr } = compileTalk(text)
  expect(stderr.trim().split('\n')).toEqual([expect.stringMatching(message)])
  expect(stderr).not.toContain('bug')
  expect(status).toBe(1)
})

it('shows the text that a slide’s marks were written for', () => {
  const select = (text: string, mark: string) => selectMarkedText('nodes.yaml', text, shown => shown.includes(mark))
  expect(select(current, 'allocatable:')).toBe(released)
  expect(select(current, '{ name: node-2')).toBe(current)
  expect(select(current.replaceAll('used', 'requested'), 'used:')).toBe(current)
  expect(select('kind: Node\n', 'allocatable:')).toBe('kind: Node\n')
})

it('finds the Deployment in a web.yaml with several manifests', () => {
  expect(parseSnippet('web.yaml', 'kind: Service\n---\nkind: Deployment\n')).toEqual({ kind: 'Deployment' })
})
