// @module-tag full
/** A scene block, a watch and a lab give the same commands the same meaning. */
import type { ClusterState } from '#live/records'
import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { parseSceneBlock } from '#compiler'
import { playSceneBlock } from '#live/play-block'
import { startRecordedCluster } from '#live/record'
import { scaleRuns } from '../../packages/compiler/test/sweep.ts'
import { readLabInput } from '../../packages/components/src/scheduler/lab/input/lab-input.ts'
import { recordLab } from '../../packages/components/src/scheduler/lab/script/record-lab.ts'
import { readWatchInput } from '../../packages/components/src/watch/input/watch-input.ts'
import { recordWrites } from '../../packages/components/src/watch/script/record-writes.ts'

const SLOW_PROBE = `'[{"op":"add","path":"/spec/template/spec/containers/0/readinessProbe","value":{"tcpSocket":{"port":80},"initialDelaySeconds":15}}]'`

/** Each can follow any other. */
const COMMANDS = [
  'kubectl scale deployment web --replicas=4',
  'kubectl set image deployment/web nginx=nginx:1.28',
  'kubectl set image deployment/web nginx=nginx:oops',
  `kubectl patch deployment web --type=json -p ${SLOW_PROBE}`,
  'kubectl delete pod web-1 --ignore-not-found',
  'kubectl get pods -o name | head -1 | xargs kubectl delete',
  'kubectl create job once --image=busybox -- sleep 5',
  'kubectl drain node-1 --force',
  'kubectl taint node node-2 broken=true:NoExecute',
  '! kubectl delete deployment missing',
  'kubectl get pods',
  'stop node-2',
  'stop scheduler',
  'sleep 2',
  'sleep 70',
]

function summarize({ switches, nodes, workloads, pods }: ClusterState) {
  return {
    switches,
    nodes,
    workloads: Object.values(workloads).map(({ kind, name, desired, result }) => ({ kind, name, desired, result })),
    pods: Object.values(pods).map(({ name, node, status, restarts }) => ({ name, node, status, restarts })),
  }
}

async function endAsBlock(nodes: number, commands: string[]) {
  const { steps } = await playSceneBlock(parseSceneBlock(`nodes: ${nodes}\n---\n${commands.join('\n')}`))
  return summarize(steps.at(-1)!.state)
}

async function endAsWatch(nodes: number, writes: string[]) {
  const input = readWatchInput({ watchers: [{ name: 'audit' }], writes })!
  const recording = await recordWrites(input, startRecordedCluster({ nodes }))
  return summarize(recording.at(-1)!.record.states.at(-1)!)
}

async function endAsLab(count: number, commands: string[]) {
  const nodes = Array.from({ length: count }, (_, index) => ({ name: `node-${index + 1}`, cpu: 4, memory: '8Gi' }))
  return summarize((await recordLab(readLabInput({ nodes, commands }))).state)
}

it('ends the same nodes and commands in the same cluster', async () => {
  const property = fc.property(
    fc.integer({ min: 2, max: 4 }),
    fc.integer({ min: 1, max: 3 }),
    fc.shuffledSubarray(COMMANDS, { minLength: 1, maxLength: 3 }),
    async (nodes, replicas, changes) => {
      const commands = [`kubectl create deployment web --image=nginx:1.27 --replicas=${replicas}`, ...changes]
      // Only a block's picture limits the pods per node and the clicks.
      const block = await endAsBlock(nodes, commands).catch(error => {
        fc.pre(!/ fit\. |more than \d+ clicks/.test(error.message))
        throw error
      })

      expect(await endAsWatch(nodes, commands)).toEqual(block)
      expect(await endAsLab(nodes, commands)).toEqual(block)
    },
  )

  await fc.assert(property, { numRuns: scaleRuns(8, 8) })
}, 300_000)
