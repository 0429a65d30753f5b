import type { LabelKey } from './generated-labels.ts'
import { FIGURE_ID, ID_END } from './sentinel-characters.ts'

/** Starts a theorem's title until it gets its label. */
export const RE_THEOREM_ID: RegExp = new RegExp(`^${FIGURE_ID}([^${ID_END}]*)${ID_END}`)

/** The theorem-like blocks of Quarto and bookdown, by the prefix of their IDs. Each label is also a div's class. */
export const THEOREM_KINDS: ReadonlyMap<string, LabelKey> = new Map([
  ['thm', 'theorem'],
  ['lem', 'lemma'],
  ['cor', 'corollary'],
  ['prp', 'proposition'],
  ['cnj', 'conjecture'],
  ['def', 'definition'],
  ['exm', 'example'],
  ['exr', 'exercise'],
  ['sol', 'solution'],
  ['rem', 'remark'],
  ['alg', 'algorithm'],
  ['hyp', 'hypothesis'],
  ['prf', 'proof'],
])

/** Alternatives for a pattern. A reference can start with a capital. */
export const THEOREM_PREFIXES: string = [...THEOREM_KINDS.keys()]
  .map(prefix => `[${prefix.charAt(0)}${prefix.charAt(0).toUpperCase()}]${prefix.slice(1)}`)
  .join('|')

/** Takes an ID such as `thm-sum` or `lem:square`. */
export function findTheoremKind(id: string): LabelKey | undefined {
  return THEOREM_KINDS.get(id.split(/[-:]/, 1)[0]!)
}
