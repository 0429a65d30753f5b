/** Builds a large cluster before the first command. A recorded command would copy it for each request and read each state. */
import type { IgnoredField } from './field-effects.ts'
import type { Recorder } from './recorder.ts'
import { createPublicCluster } from '#cluster/public-cluster'
import { list, pass } from '#cluster/simulation'
import { listIgnoredFields } from './field-effects.ts'
import { addManifest } from './private-values.ts'
import { getStateVersion } from './read-cluster-state.ts'
import { DEFAULT_MAX_PODS, recordCommand } from './recorder.ts'

const APPLY = 'kubectl apply -f -'
const STEP_MS = 1_000
const MAX_STEPS = 60

/**
 * Applies an object without a record or an action, so that the run can't be replayed.
 * @throws {CommandError} if the API server refuses it
 */
export async function applyUnseen(recorder: Recorder, manifest: object): Promise<IgnoredField[]> {
  const text = JSON.stringify(manifest)
  addManifest(recorder, manifest)

  const { code, errors } = await createPublicCluster(recorder.run.cluster).kubectl(APPLY, text)
  // The trace keeps only its latest messages.
  recorder.revisions.update()

  // A recorded command knows what its error may quote.
  if (code !== 0) await recordCommand(recorder, { text: `${APPLY}\n${text}` })
  return listIgnoredFields(errors)
}

/** Runs the cluster to its first pause. An empty command must follow, which waits for the rest. */
export function runUnseen({ run: { cluster }, revisions, options }: Recorder): void {
  const { maxPods = DEFAULT_MAX_PODS } = options

  for (let step = 0; step < MAX_STEPS && list(cluster, 'pods').length <= maxPods; step++) {
    const version = getStateVersion(cluster)
    pass(cluster, STEP_MS)
    revisions.update()
    if (getStateVersion(cluster) === version) return
  }
}
