import type { UnfoldAnimation } from '../src/animation-types.ts'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { getFirstNodeId } from '../src/animation-types.ts'
import { createUnfoldAnimation } from '../src/build-animation-steps.ts'
import { applyAccent, getContrastRatio } from '../src/colours.ts'
import { loadMermaid } from '../src/load-mermaid.ts'
import { readDiagram } from '../src/read-diagram.ts'
import { getStepState } from '../src/show-step.ts'

const mermaid = loadMermaid(join(import.meta.dirname, '../../../node_modules/@slidev/cli'))
const createAnimation = (code: string, marks?: string) =>
  createUnfoldAnimation(code, marks, text => readDiagram(mermaid, text))

/** What each click shows, as `FROM>TO`. */
async function getClicks(code: string, marks?: string): Promise<(string | string[])[]> {
  const { moves, steps } = (await createAnimation(code, marks))!
  return steps.map(step => (step === 'all' ? step : step.map(i => `${moves[i]!.from}>${moves[i]!.to}`)))
}

const login = `sequenceDiagram
  box Aqua Ours
    participant App
  end
  %% who asks
  Browser->>+App: GET /account

  loop every minute
    App->>App: looks
    alt is there
      App-->>-Browser: 200
    else
      App-->>Browser: 404
    end
  end
  Note over Browser,App: done`

it('makes each line with an arrow or a note a click', async () => {
  expect(await getClicks(login)).toEqual([
    [],
    ['Browser>App'],
    ['App>App'],
    ['App>Browser'],
    ['App>Browser'],
    ['Browser>App'],
  ])
  expect(
    await getClicks(`flowchart LR
  subgraph back [Back]
    lb{Load balancer} --> a1 & a2
  end
  browser --> cdn --> lb
  lb --> a1`),
  ).toEqual([[], ['lb>a1', 'lb>a2'], ['browser>cdn', 'cdn>lb'], ['lb>a1']])
  expect(
    await getClicks(`stateDiagram-v2
  [*] --> On
  state On {
    Idle --> Busy
  }
  note right of On : hums
  On --> [*]`),
  ).toEqual([[], ['root_start>On'], ['Idle>Busy'], [expect.stringMatching(/^On>.*note/)], ['On>root_end']])
  expect(
    await getClicks(`classDiagram
  class Person { +name }
  Person <|-- Pupil
  note for Person "has a name"
  Person <|-- Teacher`),
  ).toEqual([[], ['Person>Pupil'], ['Person>note0'], ['Person>Teacher']])
  expect(
    await getClicks(`erDiagram
  READER ||--o{ LOAN : takes
  LOAN }o--|| COPY : of
  READER {
    string name
  }`),
  ).toEqual([[], [expect.stringContaining('LOAN')], [expect.stringContaining('COPY')]])
})

it('supports concurrent states and requirement diagrams', async () => {
  expect(
    await getClicks(`stateDiagram-v2
  [*] --> On
  state On {
    [*] --> a
    a --> b
    --
    [*] --> c
    c --> d
  }`),
  ).toEqual([[], ...['root_start>On', 'divider-id-1_start>a', 'a>b', 'region-0_start>c', 'c>d'].map(edge => [edge])])
  expect(
    await getClicks(`requirementDiagram
  requirement safe {
    id: 1
  }
  element pump {
    type: thing
  }
  pump - satisfies -> safe
  safe - traces -> pump`),
  ).toEqual([[], ['pump>safe'], ['safe>pump']])
})

it('accepts line ranges in the syntax of Slidev code blocks', async () => {
  expect(await getClicks(login, '6,9-11|all|13')).toEqual([
    ['Browser>App', 'App>App', 'App>Browser'],
    'all',
    ['App>Browser'],
  ])
  expect(await getClicks(login, 'none|1-5|99|9-')).toEqual([[], [], [], []])
})

it('skips diagrams with nothing to unfold, and rejects invalid ones', async () => {
  expect(await createAnimation('pie\n  "Dogs" : 3\n  "Cats" : 4')).toBeUndefined()
  expect(await createAnimation('flowchart LR\n  a --> b')).toBeUndefined()
  await expect(createAnimation('flowchart LR\n  a --> ')).rejects.toThrow('Parse error')
})

it('starts each arrow of a click once its source is reached, and plays messages in sequence', () => {
  const moves = [
    ['a', 'b'],
    ['b', 'c'],
    ['b', 'd'],
  ].map(([from, to], i) => ({ id: `${i}`, from: from!, to: to! }))
  const getState = (kind: UnfoldAnimation['kind'], step: number | 'whole') =>
    getStepState({ kind, moves, parts: [], steps: [[], [0, 1, 2], 'all'] }, step)
  expect([...getState('flowchart', 1).beats.values()]).toEqual([0, 1, 1])
  expect([...getState('sequence', 1).beats.values()]).toEqual([0, 1, 2])
  expect(getState('sequence', 0)).toMatchObject({ now: new Set(), past: new Set() })
  expect(getState('sequence', 'whole')).toMatchObject({ now: new Set(), past: new Set([0, 1, 2]) })
  expect(getState('sequence', 2)).toMatchObject({ now: new Set(), past: new Set([0, 1, 2]) })
})

it('starts with the node on the first line, even if a note follows', async () => {
  const school = await createAnimation(
    'classDiagram\n  Person <|-- Pupil\n  Pupil --> Lesson\n  note for Lesson "45 minutes"',
  )
  expect(school!.moves[0]!.isNote).toBe(true)
  expect(getFirstNodeId(school!)).toBe('Person')
})

it('puts the accent colour first, darkened for contrast, in place of the most similar colour', () => {
  const ours = ['#0b47a1', '#b54300', '#007855']
  const [own, ...others] = applyAccent(ours, '#ff9955', '#ffffff')
  expect(getContrastRatio(own!, '#ffffff')).toBeGreaterThan(4.8)
  expect(others).toEqual(['#0b47a1', '#007855'])
  expect(applyAccent(ours, 'red; x', '#ffffff')).toEqual(ours)
})
