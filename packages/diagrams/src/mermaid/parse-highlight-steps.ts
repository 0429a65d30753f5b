import type { GraphNode } from './flowchart/types.ts'
import { isActor } from '../symbols.ts'

/** The node IDs highlighted at each click. An edge is highlighted with its two ends. */
export type DiagramSteps = string[][]

/** A caption below a diagram: the actor and what it does. */
export interface StepCaption {
  actor?: string
  name?: string
  words: string
}

/** All captions of a diagram. */
export interface DiagramCaptions {
  /** Before the first click. */
  first?: string
  /** One per click. */
  steps: StepCaption[]
  /** Shown while numbers replace the names, and once the names are revealed. */
  question?: string
  answer?: string
}

const RE_STEP = /^\s*%% step ([^:\n]+?)(?::[ \t]+(\S.*))?$/gm

/** Parses one `%% step ID ID …` or `%% step ID ID …: caption` comment per click. */
export function parseSteps(source: string): DiagramSteps {
  return [...source.matchAll(RE_STEP)].map(([, ids]) => ids!.trim().split(/\s+/))
}

export function usesSlideCaptions(source: string): boolean {
  return /^\s*%% captions\s*$/m.test(source)
}

/**
 * Parses step captions, `%% words …`, `%% question …` and `%% answer …`. Returns undefined if no step has a caption,
 * unless `%% captions` says that the slide has them.
 */
export function parseCaptions(source: string, nodes: GraphNode[]): DiagramCaptions | undefined {
  const matches = [...source.matchAll(RE_STEP)]
  if (!matches.some(([, , words]) => words) && !usesSlideCaptions(source)) return undefined
  const readDirective = (name: string) => new RegExp(`^\\s*%% ${name}[ \\t]+(\\S.*)$`, 'm').exec(source)?.[1]?.trim()
  const [first, question, answer] = ['words', 'question', 'answer'].map(readDirective)
  return {
    ...(first ? { first } : {}),
    steps: matches.map(([, ids, words = '']) => {
      const node = nodes.find(({ id }) => id === ids!.trim().split(/\s+/)[0])
      const actor = node?.classes.find(isActor)
      return { ...(actor ? { actor } : {}), ...(node ? { name: getNodeName(node) } : {}), words: words.trim() }
    }),
    ...(question ? { question } : {}),
    ...(answer ? { answer } : {}),
  }
}

/** Joins a label into one line, without a space after a hyphen. */
function getNodeName({ lines }: GraphNode): string {
  return lines.reduce((name, line) => name + (name === '' || name.endsWith('-') ? '' : ' ') + line, '')
}
