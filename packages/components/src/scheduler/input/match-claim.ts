/**
 * Looks for a volume for a claim that nothing provisions, among stripped manifests. A volume's labels aren't published,
 * so a claim's selector rules out none.
 *
 * Models FindMatchingVolume of staging/src/k8s.io/component-helpers/storage/volume/pv_helpers.go
 */
import type { ClaimBinding, StrippedDocument } from './find-binding.ts'
import { parseQuantity, QuantityError } from '#cluster/quantity'
import { findValue } from './find-binding.ts'
import { CLASS_ANNOTATION, NO_PROVISIONER } from './scheduling-fields.ts'

interface ClaimMatch {
  /** Whether the claim certainly gets no volume. */
  staysUnbound: boolean
  /** The manifests that this result depends on. */
  compared: StrippedDocument[]
}

const NOT_COMPARED: ClaimMatch = { staysUnbound: false, compared: [] }

function getClassName(document: StrippedDocument): unknown {
  const annotated = findValue(document, 'metadata', 'annotations', CLASS_ANNOTATION)
  return annotated ?? findValue(document, 'spec', 'storageClassName')
}

function getVolumeMode(document: StrippedDocument): unknown {
  return findValue(document, 'spec', 'volumeMode') ?? 'Filesystem'
}

function isImmediateWithoutProvisioner(storageClass: StrippedDocument): boolean {
  const provisioner = findValue(storageClass, 'provisioner') ?? NO_PROVISIONER
  const mode = findValue(storageClass, 'volumeBindingMode') ?? 'Immediate'
  return provisioner === NO_PROVISIONER && mode === 'Immediate'
}

/** A size that is missing or invalid rules out nothing. */
function isLargeEnough(volume: StrippedDocument, claim: StrippedDocument): boolean {
  const capacity = findValue(volume, 'spec', 'capacity', 'storage')
  const request = findValue(claim, 'spec', 'resources', 'requests', 'storage')

  try {
    return parseQuantity(String(capacity)).nano >= parseQuantity(String(request)).nano
  } catch (error) {
    if (error instanceof QuantityError) return true
    throw error
  }
}

function hasAccessModes(volume: StrippedDocument, claim: StrippedDocument): boolean {
  const offered = findValue(volume, 'spec', 'accessModes')
  const requested = findValue(claim, 'spec', 'accessModes')
  return !Array.isArray(offered) || !Array.isArray(requested) || requested.every(mode => offered.includes(mode))
}

function isReserved(volume: StrippedDocument): boolean {
  return findValue(volume, 'spec', 'claimRef') !== undefined
}

/** Stripping removes the capacity of a volume that no claim was compared with. */
function isAvailableVolume(document: StrippedDocument): boolean {
  const hasCapacity = findValue(document, 'spec', 'capacity') !== undefined
  return document.kind === 'PersistentVolume' && hasCapacity && !isReserved(document)
}

/** A volume that is reserved for the claim may have any class. */
function satisfiesClaim(volume: StrippedDocument, claim: StrippedDocument): boolean {
  return (
    isLargeEnough(volume, claim) &&
    hasAccessModes(volume, claim) &&
    getVolumeMode(volume) === getVolumeMode(claim) &&
    (isReserved(volume) || (getClassName(volume) ?? '') === getClassName(claim))
  )
}

export function matchClaim({ claim, volume }: ClaimBinding, documents: readonly StrippedDocument[]): ClaimMatch {
  // Without a class, a claim gets the cluster's default one.
  const className = claim && getClassName(claim)
  if (!claim || className === undefined) return NOT_COMPARED

  const storageClass = documents.find(
    document => document.kind === 'StorageClass' && findValue(document, 'metadata', 'name') === className,
  )
  if (className !== '' && !(storageClass && isImmediateWithoutProvisioner(storageClass))) return NOT_COMPARED

  // The claim is bound if the two name each other, and may be if its volume isn't listed.
  const namesVolume = Boolean(findValue(claim, 'spec', 'volumeName'))
  if (namesVolume && (!volume || isReserved(volume))) return NOT_COMPARED

  const candidates = namesVolume ? [volume] : [volume, ...documents.filter(isAvailableVolume)]
  const match = candidates.find(candidate => candidate && satisfiesClaim(candidate, claim))

  return {
    staysUnbound: !match,
    compared: [claim, storageClass, volume, match].filter(document => document !== undefined),
  }
}
