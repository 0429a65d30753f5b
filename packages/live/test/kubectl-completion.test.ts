import { expect, it } from 'vitest'
import { completeCommandLine } from '#cluster/kubectl'
import { connect } from '#cluster/simulation'
import { createOnDemandApi, createTestCluster } from './kubectl-session.ts'

const cluster = createTestCluster()
const { api } = createOnDemandApi(cluster, connect(cluster))

it.each([
  ['kubectl sc', ['scale']],
  ['rollout re', ['restart', 'resume']],
  ['get no', ['nodes']],
  ['get nodes ', ['node-1', 'node-2', 'node-3', 'node-4']],
  ['describe node/node-1', []],
  ['describe node/node', ['node/node-1', 'node/node-2', 'node/node-3', 'node/node-4']],
  ['drain node-', ['node-1', 'node-2', 'node-3', 'node-4']],
  ['get pods -n kube-s', ['kube-system']],
  ['scale deploy/web --rep', ['--replicas=']],
  ['get nonsense ', []],
  ['nonsense ', []],
])('completes %j with %j', async (line, words) => {
  expect(await completeCommandLine(line, api)).toEqual(words)
})
