/**
 * The steps of the scenes of commit 61ca5fd that could be taken over, as its model has played them:
 * where old links begin, and what new ones are told from.
 */
import type { Difference } from './difference.ts'
import type { State } from './snapshot.ts'
import { inflateSync, strFromU8 } from 'fflate'
import { apply } from './difference.ts'

/** Each step is told by how it differs from the one before. The file is loaded only for a link. */
async function load(): Promise<{ bytes: Uint8Array, steps: Readonly<Record<string, Difference>> }> {
  const { default: { packed } } = await import('./beginnings.json', { with: { type: 'json' } })
  const bytes = inflateSync(Uint8Array.from(atob(packed), letter => letter.charCodeAt(0)))
  return { bytes, steps: JSON.parse(strFromU8(bytes)) }
}

let loaded: ReturnType<typeof load> | undefined
const file = () => loaded ??= load()

/** Its last bytes, alike to what links say: what they have in common needs no room in a link. */
export const dictionary = async () => (await file()).bytes.subarray(-32_768)

/** Names of the steps: `node-lost/3`. */
export const keptSteps = async () => Object.keys((await file()).steps)

export const isKept = async (name: string) => Object.hasOwn((await file()).steps, name)

/** A step as it was: `node-lost/3`, counted from 0. @throws Error where there was none */
export async function beginningOf(name: string): Promise<State> {
  if (!await isKept(name))
    throw new Error(`No cluster began at ${name}`)
  const { steps } = await file()
  let state: unknown
  for (const [step, difference] of Object.entries(steps)) {
    state = apply(state, difference)
    if (step === name)
      break
  }
  return state as State
}
