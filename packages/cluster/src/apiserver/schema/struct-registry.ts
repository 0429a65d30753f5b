/** Registry of API structs, parsed on first use. */
import type { StructSchema } from './parse-struct-definition.ts'
import { parseStruct } from './parse-struct-definition.ts'
import { access } from './types/access.ts'
import { core } from './types/core.ts'
import { meta } from './types/meta.ts'
import { others } from './types/networking-storage-and-events.ts'
import { pods } from './types/pods.ts'
import { volumes } from './types/volumes.ts'
import { workloads } from './types/workloads.ts'

const definitions: Record<string, string> = {
  ...meta,
  ...pods,
  ...volumes,
  ...core,
  ...workloads,
  ...access,
  ...others,
}
const structs = new Map<string, StructSchema>()

export const hasStruct = (name: string): boolean => Object.hasOwn(definitions, name)

/**
 * Looks up a struct by Go name, prefixed with its group (`events.Event`) if core has one of the same name.
 * @throws if it is unknown, which is a bug
 */
export function getStruct(name: string): StructSchema {
  const known = structs.get(name)
  if (known) return known
  if (!hasStruct(name)) throw new Error(`no struct ${name}`)
  const struct = parseStruct(name, definitions[name]!, getStruct)
  structs.set(name, struct)
  return struct
}
