import type { Node, Pod, ReplicaSet, Service } from '../../src/objects.ts'
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { schedulePod } from '../../src/scheduler/schedule-pod.ts'
import { buildClusterSnapshot } from '../../src/scheduler/snapshot.ts'
import { readJsonLines, recordingsRoot } from './load-recordings.ts'

interface Placement {
  pod: string
  placed: string
  /** Node → total. */
  final: Record<string, number>
  /** Node → plugin → weighted score. */
  scores: Record<string, Record<string, number>>
}

const files = [
  'scheduler/cluster-placements.json',
  'scheduler/cluster-placements-pods.json',
  'cluster/deploy/initial.jsonl',
].map(path => join(recordingsRoot, path))
const [placementsFile, podsFile, clusterFile] = files as [string, string, string]

describe.skipIf(!files.every(existsSync))('the pods of a Deployment on a live cluster (needs its recording)', () => {
  const read = <T>(path: string): T => JSON.parse(readFileSync(path, 'utf8'))
  const readInitial = () => readJsonLines<{ resource: string; object: unknown }>(clusterFile)
  const nodes = () =>
    readInitial()
      .filter(({ resource }) => resource === 'nodes')
      .map(({ object }) => object as Node)
  const pods = () => read<{ items: Pod[] }>(podsFile).items
  const readPlacements = () => read<Placement[]>(placementsFile)
  const service: Service = { metadata: { name: 'web', namespace: 'default' }, spec: { selector: { app: 'web' } } }

  /** Returns the pods in scheduling order: scored ones, those with one feasible node, then the unschedulable one. */
  function getPodsInOrder(): Pod[] {
    const scored = readPlacements().map(({ pod }) => pods().find(({ metadata }) => metadata.name === pod)!)
    const others = pods()
      .filter(({ metadata }) => !readPlacements().some(({ pod }) => pod === metadata.name))
      .sort((a, b) => Number(!a.spec.nodeName) - Number(!b.spec.nodeName))
    return [...scored, ...others]
  }

  it('get the same nodes and scores as from the real scheduler', () => {
    const placed: Pod[] = []
    const { name = '' } = getPodsInOrder()[0]!.metadata.ownerReferences![0]!
    const owner: ReplicaSet = {
      metadata: { name, namespace: 'default' },
      spec: { selector: { matchLabels: getPodsInOrder()[0]!.metadata.labels } },
    }
    for (const bound of getPodsInOrder()) {
      const { nodeName, ...spec } = bound.spec
      const decision = schedulePod(
        { ...bound, spec, status: {} },
        buildClusterSnapshot({ nodes: nodes(), pods: placed, services: [service], replicaSets: [owner] }),
      )
      const expected = readPlacements().find(({ pod }) => pod === bound.metadata.name)
      if (expected) {
        const feasible = decision.nodes.filter(node => node.feasible)
        expect(Object.fromEntries(feasible.map(({ name: node, total }) => [node, total]))).toEqual(expected.final)
        expect(Object.fromEntries(feasible.map(({ name: node, weighted }) => [node, weighted]))).toEqual(
          expected.scores,
        )
        expect(decision.chosen).toBe(expected.placed)
      } else if (nodeName) {
        expect(decision).toMatchObject({ feasibleCount: 1, chosen: nodeName })
      } else {
        expect(decision.message).toBe(bound.status!.conditions!.find(({ type }) => type === 'PodScheduled')!.message)
      }
      if (nodeName) placed.push(bound)
    }
    expect(placed).toHaveLength(9)
  })
})
