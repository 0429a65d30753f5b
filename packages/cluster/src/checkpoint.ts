import type { Simulation } from './simulation.ts'
import { parse, stringify } from 'devalue'

/** V8 clones a whole object much faster than it adds the properties one by one. */
function copyShallow(value: object): unknown[] | Map<unknown, unknown> | Set<unknown> | Record<string, unknown> {
  if (Array.isArray(value)) return value.slice()
  if (value instanceof Map) return new Map(value)
  return value instanceof Set ? new Set(value) : { ...value }
}

/** Deep-copies plain data (objects, arrays, Map, Set). Frozen values are immutable, so they are shared. */
export function deepCopy<T>(value: T, copies = new Map<object, object>()): T {
  if (typeof value !== 'object' || value === null || Object.isFrozen(value)) return value
  const known = copies.get(value)
  if (known) return known as T
  const copy = copyShallow(value)
  copies.set(value, copy)
  if (Array.isArray(copy)) {
    for (let at = 0; at < copy.length; at++) copy[at] = deepCopy(copy[at], copies)
  } else if (copy instanceof Map) {
    for (const [key, item] of copy) copy.set(key, deepCopy(item, copies))
  } else if (!(copy instanceof Set)) {
    for (const key in copy) if (typeof copy[key] === 'object') copy[key] = deepCopy(copy[key], copies)
  }
  return copy as T
}

/** Returns an independent copy of a simulation, for use as a checkpoint or a fork. */
export function checkpoint(simulation: Simulation): Simulation {
  return deepCopy(simulation)
}

/** Like `checkpoint`, but without the message history. */
export function copyWithoutHistory(simulation: Simulation): Simulation {
  // The last message remains, because the next one's ID derives from it.
  return checkpoint({ ...simulation, trace: simulation.trace.slice(-1) })
}

/** Serializes a simulation without its message history: 60 kB gzipped for a small cluster. */
export function serializeSimulation(simulation: Simulation): string {
  // The text records shared references, which differ between a run and its checkpoint until both are copied.
  return stringify(copyWithoutHistory(simulation))
}

/** Restores a simulation from the output of `serializeSimulation`. */
export function deserializeSimulation(text: string): Simulation {
  return parse(text) as Simulation
}
