import { inspect } from 'node:util'
import fc from 'fast-check'
import { expect, it } from 'vitest'
import { usesCluster } from '../../../src/kubernetes/site/uses-cluster.ts'
import { parseLiteral } from '../../../src/kubernetes/vite/parse-literal.ts'
import { findSceneRequests, needsSimulator } from '../../../src/kubernetes/vite/scene-imports.ts'

it('reads any JSON value that is written as JavaScript', () => {
  const roundTrip = fc.property(fc.json(), json => {
    const source = inspect(JSON.parse(json), { depth: null, breakLength: Infinity })
    expect(JSON.stringify(parseLiteral(source))).toBe(json)
  })
  fc.assert(roundTrip, { seed: 1 })
})

it.each([
  '<scheduler-decision :pod="{ cpu: 4 }" />',
  '<SchedulerDecision v-if="count > 1" v-bind:pod="{ cpu: 4 /* cores */ }" :at="start" />',
  '<scene :name="`scheduler-decision`" :input="{ pod: { cpu: 4, memory: undefined } }" />',
])('precomputes %s', tag => {
  expect(findSceneRequests(tag)).toEqual([{ name: 'scheduler-decision', input: '{"pod":{"cpu":4}}', language: 'en' }])
  expect(needsSimulator(tag)).toBe(false)
  expect(usesCluster(tag)).toBe(true)
})

it.each([
  ':nodes="nodes"',
  ':nodes',
  ':nodes="[...nodes]"',
  ':nodes="names.map(name => ({ name }))"',
  ':pod="{ cpu: request }"',
  ':pod="{ cpu }"',
  ':pod="{ [resource]: 1 }"',
  ':pod="{ cpu: 1 + 1 }"',
  ':pod="pod as PodInput"',
])('leaves %s to the browser', props => {
  expect(findSceneRequests(`<SchedulerDecision ${props} />`)).toEqual([])
  expect(needsSimulator(`<SchedulerDecision ${props} />`)).toBe(true)
})

it.each([
  ['<etcd-watch v-bind="props" />', true],
  ['<Scene :name="name" />', true],
  ['<Scene name="node-lost" :input="input" />', false],
  ['```vue\n<SchedulerDecision :nodes />\n```', false],
])('%j needs the simulator: %s', (markup, expected) => {
  expect(needsSimulator(markup)).toBe(expected)
})
