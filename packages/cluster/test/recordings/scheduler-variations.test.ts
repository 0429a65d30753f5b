// @module-tag slow
import type { Pod } from '../../src/objects.ts'
import type { ProfileConfig } from '../../src/scheduler/profile.ts'
import type { ClusterObjects } from '../../src/scheduler/snapshot.ts'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { createSchedulerProfile } from '../../src/scheduler/profile.ts'
import { schedulePod } from '../../src/scheduler/schedule-pod.ts'
import { buildClusterSnapshot } from '../../src/scheduler/snapshot.ts'
import { listRecordings, readJsonLines, recordingsRoot } from './load-recordings.ts'

interface Scenario extends ClusterObjects {
  name: string
  pod: Pod
  profile?: ProfileConfig
}

/** Fields that API server validation requires. */
const requiredFields = [
  'name',
  'metadata',
  'spec',
  'nodes',
  'pods',
  'pod',
  'containers',
  'operator',
  'values',
  'key',
  'topologyKey',
  'maxSkew',
  'whenUnsatisfiable',
  'nodeSelectorTerms',
  'preference',
  'podAffinityTerm',
  'weight',
  'type',
  'requestedToCapacityRatio',
  'shape',
  'utilization',
  'score',
]

/** The paths of all fields that may be absent. */
function getOptionalPaths(value: unknown, path: (string | number)[] = []): (string | number)[][] {
  if (Array.isArray(value)) return value.flatMap((item, index) => getOptionalPaths(item, [...path, index]))
  if (!value || typeof value !== 'object') return []
  return Object.entries(value).flatMap(([key, inner]) => [
    ...(requiredFields.includes(key) ? [] : [[...path, key]]),
    ...getOptionalPaths(inner, [...path, key]),
  ])
}

function omitPath<T>(value: T, path: (string | number)[]): T {
  const copy = structuredClone(value)
  const parent = path.slice(0, -1).reduce((at, key) => at[key] as never, copy as Record<string | number, unknown>)
  delete parent[path.at(-1)!]
  return copy
}

describe.skipIf(!listRecordings('scheduler').length)(
  'recorded scenarios with a field left out (needs its recording)',
  () => {
    const scenarios = readJsonLines<{ scenario: Scenario }>(join(recordingsRoot, listRecordings('scheduler')[0]!.name))

    it('are still scheduled, with integer scores', () => {
      let decided = 0
      scenarios.forEach(({ scenario }, index) => {
        const paths = getOptionalPaths(scenario).filter(([first]) => first !== 'profile')
        // Sample a few paths per scenario, with a different offset each time.
        for (let at = index % 7; at < paths.length; at += Math.ceil(paths.length / 6)) {
          const varied = omitPath(scenario, paths[at]!)
          const label = `${scenario.name} without ${paths[at]!.join('.')}`
          const snapshot = buildClusterSnapshot(varied)
          const profile = createSchedulerProfile(varied.profile)
          const { nodes } = schedulePod(varied.pod, snapshot, profile)
          for (const { raw = {}, normalized = {} } of nodes)
            expect(Object.values({ ...raw, ...normalized }).every(Number.isSafeInteger), label).toBe(true)
          decided++
        }
      })
      expect(decided).toBeGreaterThan(scenarios.length)
    })
  },
)
