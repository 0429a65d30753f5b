import { expect } from 'vitest'
import { beginningOf } from '../../src/live/beginnings.ts'
import { restore } from '../../src/live/restore.ts'
import { snapshotOf } from '../../src/live/snapshot.ts'

/**
 * Starts clusters of old links by today's model:
 * etcd, the nodes' disks and all that outlives programs must be as they were.
 */
export async function startAgain(steps: readonly string[]): Promise<void> {
  for (const step of steps) {
    const { cluster } = await beginningOf(step)
    // What kubectl asks is on its way.
    const { asked, ...now } = JSON.parse(JSON.stringify(snapshotOf(restore(cluster))))
    expect({ ...now, asked: cluster.asked }, step).toEqual(cluster)
  }
}
