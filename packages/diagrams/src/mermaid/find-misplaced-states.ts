/**
 * A state that several composite states mention belongs to the last of them. In a flowchart, it belongs to the subgraph
 * that closes first.
 */
import type { StateLine, StateRegion } from './parse-state-diagram.ts'
import {
  RE_ALIAS,
  RE_COMPOSITE,
  RE_DECLARATION,
  RE_DESCRIPTION,
  RE_PASSTHROUGH,
  RE_PSEUDOSTATE,
  RE_STYLE,
  RE_TRANSITION,
} from './parse-state-diagram.ts'

export interface MisplacedState {
  state: string
  /** Where Mermaid draws it. */
  owner: StateRegion
}

interface Mention {
  state: string
  region: StateRegion
  /** A style names a node in the flowchart, but doesn't move a state. */
  isStyle: boolean
  /** Whether its line of the flowchart names the node. */
  isInFlowchart: boolean
}

function listStates({ text, note }: StateLine): string[] {
  if (note) return [note.state]
  if (RE_PASSTHROUGH.test(text)) return []

  const [, from, , to] = RE_TRANSITION.exec(text) ?? []
  if (from) return [from, to!].filter(state => state !== '[*]')

  const state =
    (RE_COMPOSITE.exec(text) ?? RE_ALIAS.exec(text))?.[2] ??
    (RE_PSEUDOSTATE.exec(text) ?? RE_STYLE.exec(text) ?? RE_DESCRIPTION.exec(text) ?? RE_DECLARATION.exec(text))?.[1]
  return state ? [state] : []
}

function isWithin(region: StateRegion | undefined, state: string): boolean {
  return region !== undefined && (region.state === state || isWithin(region.parent, state))
}

function listMentions(lines: readonly StateLine[], composites: ReadonlySet<string>): Mention[] {
  return lines.flatMap(stateLine => {
    const { text, note } = stateLine
    const opensRegion = RE_COMPOSITE.test(text)
    const region = opensRegion ? stateLine.region?.parent : stateLine.region
    if (!region) return []

    const isStyle = RE_STYLE.test(text)
    const namesNodes = opensRegion || isStyle || note !== undefined || RE_TRANSITION.test(text)
    return listStates(stateLine)
      .filter(state => !isWithin(region, state))
      .map(state => {
        const isInFlowchart = namesNodes || (!RE_PSEUDOSTATE.test(text) && !composites.has(state))
        return { state, region, isStyle, isInFlowchart }
      })
  })
}

/** Finds the states that a line-by-line flowchart would put in another group than Mermaid does. */
export function findMisplacedStates(lines: readonly StateLine[], composites: ReadonlySet<string>): MisplacedState[] {
  const mentions = listMentions(lines, composites)
  const ends = new Map(lines.map(({ region }, index) => [region, index]))
  const lastMentions = new Map(mentions.filter(({ isStyle }) => !isStyle).map(mention => [mention.state, mention]))
  const claims = mentions
    .filter(({ isInFlowchart }) => isInFlowchart)
    .sort((a, b) => ends.get(a.region)! - ends.get(b.region)!)

  return [...lastMentions.values()]
    .filter(({ state, region }) => claims.find(claim => claim.state === state)?.region !== region)
    .map(({ state, region }) => ({ state, owner: region }))
}
