/** Follows a pod's claims to their PersistentVolumes. All their names are hashes. */
import type { NodeSelector } from '#cluster/objects'
import type { InputValue } from '#scenes/input'
import type { InputDocument } from './document-input.ts'
import type { InputWarn } from './input-warn.ts'
import { readOrIgnore } from './document-input.ts'
import { getField, readOptional } from './field-input.ts'
import { findBinding, findValue } from './find-binding.ts'
import { rejectMisplacedFields } from './manifest-input.ts'
import { matchClaim } from './match-claim.ts'
import { readNodeSelector } from './placement-input.ts'
import { listItems } from './unmodelled-scheduling.ts'

const CLAIM = 'persistentVolumeClaim'
const SINGLE_POD = 'ReadWriteOncePod'

export interface PodVolumes {
  /** The node affinity of each bound volume that has one. */
  volumes: NodeSelector[]
  /** Whether a claim gets no volume, which keeps the pod Pending. */
  hasUnboundClaim?: boolean
}

/** Warns about the claims that it can't follow. */
export function readVolumes(
  spec: InputValue,
  namespace: string,
  documents: readonly InputDocument[],
  warn: InputWarn,
): PodVolumes {
  const bindings = listItems(getField(spec, 'volumes'))
    .filter(source => findValue(source, CLAIM) !== undefined)
    .map(source => ({
      ...findBinding(findValue(source, CLAIM, 'claimName'), namespace, documents),
      path: `${source.path}.${CLAIM}`,
    }))

  // The scheduler then checks no node, so the other claims can't change the result.
  const isScheduled = !findValue(spec, 'nodeName')
  if (isScheduled && bindings.some(binding => matchClaim(binding, documents).staysUnbound))
    return { volumes: [], hasUnboundClaim: true }

  const volumes = bindings.flatMap(({ claim, volume, path }) => {
    if (!claim || !volume) {
      warn(
        path,
        'its volume is unknown, so it rules out no node. Add the claim, with its volumeName, and that PersistentVolume',
        CLAIM,
      )
      return []
    }

    if ([findValue(claim, 'spec', 'accessModes')].flat().includes(SINGLE_POD))
      warn(claim.path, `${SINGLE_POD} isn't modelled, so several pods can use this claim`, SINGLE_POD)

    const affinity = readOrIgnore(volume, warn, () => readAffinity(volume, warn))
    if (!affinity || isScheduled) return affinity ?? []

    warn(path, "with nodeName, the volume is checked only when it is mounted, which isn't modelled", CLAIM)
    return []
  })
  return { volumes }
}

function readAffinity(volume: InputDocument, warn: InputWarn): NodeSelector | undefined {
  rejectMisplacedFields(volume)
  const affinity = readOptional(getField(volume, 'spec', 'nodeAffinity', 'required'), readNodeSelector)

  // Only the labels for a zone or a region are left.
  const labels = getField(volume, 'metadata', 'labels')
  if (!affinity && Object.keys(labels.value ?? {}).length > 0)
    warn(labels.path, "a volume's zone labels aren't modelled. Write them as its nodeAffinity", 'VolumeZone')

  return affinity
}
