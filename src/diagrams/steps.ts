import type { LaidNode } from './laid.ts'
import { isActor } from '../components/symbols/symbols.ts'

/** What a drawing lights at each click, in turn: ids of nodes. An edge is lit with both its ends. */
export type Steps = string[][]

/** What stands below a drawing: who acts, and what it does. */
export interface Telling { actor?: string, name?: string, words: string }

/** All that a drawing says below itself. */
export interface Tellings {
  /** Before the first click. */
  first?: string
  /** One a click, in the order of the steps. */
  steps: Telling[]
  /** With numbers for names, and once the names are back. */
  question?: string
  answer?: string
}

const RE_STEP = /^\s*%% step ([^:\n]+?)(?::[ \t]+(\S.*))?$/gm

/** The steps of a source, from its comments: one `%% step ID ID …` a click, or `%% step ID ID …: what it does`. */
export function readSteps(source: string): Steps {
  return [...source.matchAll(RE_STEP)].map(([, ids]) => ids!.trim().split(/\s+/))
}

/**
 * What a source says below its drawing: the words of its steps, `%% words …`, `%% question …` and `%% answer …`.
 * Nothing where no step has words.
 */
export function readTellings(source: string, nodes: LaidNode[]): Tellings | undefined {
  const said = [...source.matchAll(RE_STEP)]
  if (!said.some(([, , words]) => words))
    return undefined
  const comment = (name: string) => new RegExp(`^\\s*%% ${name}[ \\t]+(\\S.*)$`, 'm').exec(source)?.[1]?.trim()
  const [first, question, answer] = ['words', 'question', 'answer'].map(comment)
  return {
    ...first ? { first } : {},
    steps: said.map(([, ids, words = '']) => {
      const node = nodes.find(({ id }) => id === ids!.trim().split(/\s+/)[0])
      const actor = node?.classes.find(isActor)
      return { ...actor ? { actor } : {}, ...node ? { name: nameOf(node) } : {}, words: words.trim() }
    }),
    ...question ? { question } : {},
    ...answer ? { answer } : {},
  }
}

/** A name in one line: where its parts are joined by a hyphen, nothing stands between them. */
export function nameOf({ label }: LaidNode): string {
  return label.lines.reduce((name, line) => name + (name === '' || name.endsWith('-') ? '' : ' ') + line, '')
}
