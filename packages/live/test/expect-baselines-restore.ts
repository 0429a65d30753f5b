import { expect } from 'vitest'
import { getBaseline } from '../src/link-baselines.ts'
import { restoreSnapshot } from '../src/restore-snapshot.ts'
import { createSnapshot } from '../src/snapshot.ts'

/**
 * Restores link baselines on the current simulator, and checks that etcd, node disks and all other durable state are
 * unchanged.
 */
export async function expectBaselinesRestore(steps: readonly string[]): Promise<void> {
  for (const step of steps) {
    const { cluster } = await getBaseline(step)
    // Pending kubectl requests are in flight again.
    const { asked, ...now } = JSON.parse(JSON.stringify(createSnapshot(restoreSnapshot(cluster))))
    expect({ ...now, asked: cluster.asked }, step).toEqual(cluster)
  }
}
