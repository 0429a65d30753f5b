/** The table of the API's structs, each read when it is first asked for. */
import type { Struct } from './language.ts'
import { readStruct } from './language.ts'
import { access } from './types/access.ts'
import { core } from './types/core.ts'
import { meta } from './types/meta.ts'
import { others } from './types/others.ts'
import { pods } from './types/pods.ts'
import { volumes } from './types/volumes.ts'
import { workloads } from './types/workloads.ts'

const texts: Record<string, string> = { ...meta, ...pods, ...volumes, ...core, ...workloads, ...access, ...others }
const structs = new Map<string, Struct>()

/**
 * A struct by its Go name; with its group before it (`events.Event`) where the core has one of that name.
 * @throws when there is none: a slip in the model
 */
export function structNamed(name: string): Struct {
  const known = structs.get(name)
  if (known)
    return known
  if (!Object.hasOwn(texts, name))
    throw new Error(`no struct ${name}`)
  const struct = readStruct(name, texts[name]!, structNamed)
  structs.set(name, struct)
  return struct
}
