import type { ComponentSwitch } from '../src/switches.ts'
import { expect, it } from 'vitest'
import { connect } from '#cluster/simulation'
import { applyCompletion } from '../src/apply-completion.ts'
import { completeLine } from '../src/complete-line.ts'
import { createOnDemandApi, createTestCluster } from './kubectl-session.ts'

const cluster = createTestCluster()
const { api } = createOnDemandApi(cluster, connect(cluster))
const switches: ComponentSwitch[] = [
  { id: 'scheduler', isNode: false, state: 'on' },
  { id: 'node-1', isNode: true, state: 'off' },
]

it.each([
  ['sto', 'stop '],
  ['stop s', 'stop scheduler '],
  ['start n', 'start node-1 '],
  ['kubectl sca', 'kubectl scale '],
  ['  describe no', '  describe nodes '],
  ['scale deploy/web --rep', 'scale deploy/web --replicas='],
  ['rollout re', 'rollout res'],
  ['stop node-1 ', 'stop node-1 '],
  ['loa', 'load '],
  ['curl nothing', 'curl nothing'],
  ['nonsense', 'nonsense'],
])('completes %j to %j', async (line, expected) => {
  expect(applyCompletion(line, await completeLine(line, switches, api))).toBe(expected)
})
