/** The hash by which a ReplicaSet is named. Models pkg/controller/controller_utils.go (ComputeHash) */
import type { PodTemplateSpec } from '../../objects.ts'
import { goPrint } from './go-print.ts'

/** FNV-1a, 32 bits. */
function fnv(bytes: Iterable<number>): number {
  let hash = 0x811C9DC5
  for (const byte of bytes)
    hash = Math.imul(hash ^ byte, 0x01000193)
  return hash >>> 0
}

/** Digits as upstream writes them: no vowels, so that no word comes about. */
const digits = '456789bcdf'

/**
 * The very digits that upstream gives:
 * a Deployment called web of plain nginx has the ReplicaSet web-5cc9cc9585 everywhere.
 * `collisions` counts how often the name was taken.
 */
export function templateHash(template: PodTemplateSpec, collisions?: number): string {
  const bytes = [...new TextEncoder().encode(goPrint('PodTemplateSpec', template))]
  if (collisions !== undefined)
    bytes.push(collisions & 0xFF, collisions >>> 8 & 0xFF, collisions >>> 16 & 0xFF, collisions >>> 24, 0, 0, 0, 0)
  return String(fnv(bytes)).replace(/\d/g, digit => digits[Number(digit)]!)
}
