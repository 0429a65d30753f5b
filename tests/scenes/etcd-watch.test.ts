import type { News } from '../../src/scenes/inside.ts'
import { expect, it } from 'vitest'
import { play } from '../../src/scenes/play.ts'
import scene from '../../talk/scenes/etcd-watch.ts'

const steps = play(scene).map(({ inside }) => inside as News)
const heardBy = ({ watchers }: News) => Object.fromEntries(watchers.map(({ id, heard }) => [id, heard.length]))

it('numbers each change, one after the other', () => {
  const numbers = steps.at(-1)!.changes.map(({ number }) => number)
  expect(numbers).toEqual(numbers.map((_, at) => numbers[0]! + at))
})

it('tells whoever watches, and nobody else', () => {
  expect(steps.map(heardBy)).toEqual([
    { 'kube-scheduler': 0, 'node-1': 0, 'node-2': 0 },
    { 'kube-scheduler': 0, 'node-1': 0, 'node-2': 0 },
    { 'kube-scheduler': 1, 'node-1': 0, 'node-2': 0 },
    { 'kube-scheduler': 1, 'node-1': 0, 'node-2': 0 },
    { 'kube-scheduler': 2, 'node-1': 0, 'node-2': 1 },
  ])
})

it('starts the pod on the node whose kubelet was told', () => {
  expect(steps.at(-1)!.nodes.map(({ id, pods }) => [id, pods!.map(({ name, state }) => `${name} ${state}`)])).toEqual([
    ['node-1', []],
    ['node-2', ['B running']],
  ])
})
