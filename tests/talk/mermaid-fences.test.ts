import { readFileSync } from 'node:fs'
import { parseSync } from '@slidev/parser'
import { describe, expect, it } from 'vitest'
import { resolveProjectPath } from '#base/paths'
import config from '../../deck.config.ts'
import { readNamedSources } from '../../packages/cli/src/named-diagrams.ts'
import { keepDirectives } from '../../packages/cli/src/slidev/fences/directives.ts'
import { findFences } from '../../packages/cli/src/slidev/fences/find-fences.ts'
import { convertFencesToTags, convertTagsToFences } from '../../packages/cli/src/slidev/fences/named-fences.ts'
import { readSlides, restoreDeck } from '../../packages/cli/src/slidev/restore-deck.ts'
import { readTaggedDeck } from './read-tagged-deck.ts'

const RELEASED_HEADMATTER = 'config: deck.config.ts\nlang: en'
const diagrams = readNamedSources('en')
const toFence = (tag: string) => convertTagsToFences(tag, diagrams)

async function restore(content: string, headmatter = `${RELEASED_HEADMATTER}\ndiagrams: podium`): Promise<string> {
  const deck = `---\n${headmatter}\n---\n\n${content}\n`.replaceAll('\n', '\r\n')
  return parseSync(await restoreDeck(deck, 'slides.md'), 'slides.md').slides[0]!.content
}

describe.each(config.decks)('$output', ({ output, language }) => {
  const path = resolveProjectPath(output)

  it('has a fence for each diagram, and Slidev gets none', async () => {
    const written = readFileSync(path, 'utf8').replaceAll('\r\n', '\n')
    const restored = (await readSlides(path)).map(({ content }) => content).join('\n')

    expect(written).not.toContain('<Diagram ')
    expect(restored).not.toContain('```mermaid')
    expect(restored.match(/<Diagram .*/g)).toHaveLength(findFences(written).length)
    expect(restored.match(/<Diagram .*/g)).toEqual(readTaggedDeck(output).match(/<Diagram .*/g))
  })

  it.each(readNamedSources(language))('can hold $name, whatever its props', async ({ name }) => {
    for (const tag of [`<Diagram name="${name}" />`, `<Diagram name="${name}" numbered />`]) {
      const fence = convertTagsToFences(tag, readNamedSources(language))
      expect(fence).toMatch(/^```mermaid\n(?:flowchart|sequenceDiagram)/)
      expect(await restore(fence, `config: deck.config.ts\nlang: ${language}\ndiagrams: podium`)).toBe(tag)
    }
  })
})

it('writes only the steps or the highlight of the slide, and no comment', () => {
  const sources = [{ name: 'a', source: 'graph LR\n  %% TODO\n  a --> b %% slow\n  %% captions\n  %% step a\n' }]
  const write = (props: string) => convertTagsToFences(`<Diagram name="a" ${props} />`, sources)

  expect(write(`:steps='[["b"]]'`)).toBe('```mermaid\ngraph LR\n  a --> b\n  %% step b\n```')
  expect(write(`:highlight='["a","b"]'`)).toBe('```mermaid\ngraph LR\n  a --> b\n  %% highlight a b\n```')
})

it('reuses the drawing if only the steps, the indentation or the comments change', async () => {
  const fence = toFence(`<Diagram name="macro-architecture" :steps='[["kubectl"]]' />`)
  const edited = fence.replace('%% step kubectl', '$&\n\n%% Ask Bob\n%% step etcd rules').replaceAll('\n  ', '\n\t')

  expect(await restore(edited)).toBe(`<Diagram name="macro-architecture" :steps='[["kubectl"],["etcd","rules"]]' />`)
})

it('leaves an edited fence that has no drawing to Slidev, without its comments', async () => {
  const fence = toFence('<Diagram name="own-nodes" />').replace('[load balancer]', '["100%% up"]')
  const restored = await restore(fence.replace('etcd-1 <--> etcd-2', '$& %% Canary\n  %% Canary'))

  expect(restored).toMatch(/^```mermaid\nflowchart TB\n[\s\S]+etcd-3\n```$/)
  expect(restored.match(/%%.*?"|%%|Canary/g)).toEqual(['%% up"'])
})

it.each([
  '```mermaid {scale: 0.5}\ngraph LR\n  %% Canary\n  a --> b\n```',
  '~~~mermaid\ngraph LR\n  %% Canary\n  a --> b\n~~~',
  '> ```mermaid\n> graph LR\n> %% Canary\n> a --> b\n> ```',
  '- ```mermaid\n  graph LR\n  %% Canary\n  a --> b\n  ```',
])('removes the comment of %j', async fence => {
  expect(await restore(fence)).toBe(fence.replace(/.*Canary\n/, ''))
})

it.each([
  '%% step two is slow: ask Canary',
  '%% step a Canary',
  '%% highlight the Canary',
  '%% question for Canary',
  '%% answer Canary first',
  '%% words from Canary',
])('doesn’t draw the remark %j', remark => {
  expect(keepDirectives(`graph LR\n  a-->b\n  ${remark}\n  %% captions\n  %% step a b`)).toBe(
    'graph LR\n  a-->b\n\n  %% captions\n  %% step a b',
  )
})

it('keeps the fences of a released deck, and those that a code block shows', async () => {
  const own = '```mermaid\n%%{init: {"theme": "forest"}}%%\nsequenceDiagram\n  a->>b: 50%% done\n```'
  expect(await restore(own, RELEASED_HEADMATTER)).toBe(own)

  const quoted = `\`\`\`\`md\n${toFence('<Diagram name="own-nodes" />')}\n\`\`\`\``
  expect(await restore(quoted)).toBe(quoted)
})

it('finds the tag whose captions an edited fence lends', () => {
  const edited = toFence('<Diagram name="own-nodes" />').replace('load balancer]', 'HAProxy]')
  expect(convertFencesToTags(edited, diagrams)).toBe('<Diagram name="own-nodes" />')
})
