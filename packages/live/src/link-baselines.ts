/**
 * Frozen cluster states of the scene steps that were interactive in commit 61ca5fd, as that version simulated them.
 * Format 1 links start from them, and format 2 links are stored as diffs against them.
 *
 * A step whose cluster has since changed too much for a short link has a second state, such as `node-lost/3@2`.
 */
import type { JsonDiff } from './json-diff.ts'
import type { LinkState } from './snapshot.ts'
import { inflateSync, strFromU8 } from 'fflate'
import { applyJsonDiff } from './json-diff.ts'

const unpack = (packed: string) => inflateSync(Uint8Array.from(atob(packed), char => char.charCodeAt(0)))

/** Each step is stored as a diff against the previous one. The files are loaded only when a link needs them. */
async function decodeBaselines(): Promise<{ bytes: Uint8Array; steps: Readonly<Record<string, JsonDiff>> }> {
  const [first, second] = await Promise.all([
    import('./link-baselines.json', { with: { type: 'json' } }),
    import('./link-baselines-2.json', { with: { type: 'json' } }),
  ])
  const bytes = unpack(first.default.packed)
  const addedBytes = unpack(second.default.packed)

  return { bytes, steps: { ...JSON.parse(strFromU8(bytes)), ...JSON.parse(strFromU8(addedBytes)) } }
}

let baselinesPromise: ReturnType<typeof decodeBaselines> | undefined
const loadBaselines = () => (baselinesPromise ??= decodeBaselines())

/** The last 32 KiB of the first file. They resemble link contents, so using them as a dictionary shortens links. */
export const getDeflateDictionary = async () => (await loadBaselines()).bytes.subarray(-32_768)

/** Lists the step names, such as `node-lost/3`. */
export const listBaselines = async () => Object.keys((await loadBaselines()).steps)

export const hasBaseline = async (name: string) => (await listBaselines()).includes(name)

/** Lists the baselines that a cluster which began at a step may resemble. */
export async function listStepBaselines(step: string): Promise<string[]> {
  return (await listBaselines()).filter(name => name.split('@')[0] === step)
}

/** Creating a link needs a state several times, and each is computed from all the earlier ones. */
const states = new Map<string, unknown>()

/**
 * Returns the frozen state of a step, such as `node-lost/3` (zero-based).
 * @throws Error if the step has no baseline
 */
export async function getBaseline(name: string): Promise<LinkState> {
  if (!(await hasBaseline(name))) throw new Error(`Unknown cluster baseline ${name}`)
  const { steps } = await loadBaselines()
  let state: unknown
  for (const [step, diff] of Object.entries(steps)) {
    if (!states.has(step)) states.set(step, applyJsonDiff(state, diff))
    state = states.get(step)
    if (step === name) break
  }
  return state as LinkState
}
