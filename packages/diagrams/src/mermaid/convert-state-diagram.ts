import type { MisplacedState } from './find-misplaced-states.ts'
import type { StateDeclarations, StateLine, StateNote, StateRegion } from './parse-state-diagram.ts'
import { findMisplacedStates } from './find-misplaced-states.ts'
import {
  parseStateDiagram,
  RE_ALIAS,
  RE_CLASS,
  RE_CLASS_DEF,
  RE_COMPOSITE,
  RE_COMPOSITE_END,
  RE_DECLARATION,
  RE_DESCRIPTION,
  RE_DIRECTION,
  RE_PASSTHROUGH,
  RE_PSEUDOSTATE,
  RE_REGION_DIVIDER,
  RE_STYLE,
  RE_TRANSITION,
} from './parse-state-diagram.ts'

/**
 * IDs for start and end markers, notes and fork or join bars. They can't collide with an author's states. Styled in
 * packages/client/src/styles/diagram.css.
 */
const ids = { start: 'state-start', end: 'state-end', note: 'state-note', bar: 'state-bar' } as const
const RE_DOT = /^state-(?:start|end)[-\d]*$/

const ESCAPES: Record<string, string> = { '"': '#quot;', '<': '#lt;', '>': '#gt;', '\\n': '<br>' }
const quoteLabel = (words: string) => `"${words.replace(/<br ?\/?>|["<>]|\\n/g, sign => ESCAPES[sign] ?? sign)}"`
/** Adds a prefix, since names such as `end` are flowchart keywords. */
const toNodeId = (state: string) => `s_${state}`

interface LineContext {
  states: StateDeclarations
  region?: StateRegion
}

/** Returns a line of the flowchart, or undefined if a flowchart can't express the statement. */
type ConvertStatement = (match: RegExpExecArray, context: LineContext) => string | undefined

/** The first pattern that matches a line converts it. */
const STATEMENTS: readonly (readonly [RegExp, ConvertStatement])[] = [
  [RE_PASSTHROUGH, ([line]) => line],
  [RE_CLASS_DEF, ([line]) => line],
  [RE_DIRECTION, ([line], { region }) => (region ? line : '')],
  [RE_PSEUDOSTATE, () => ''],
  [RE_COMPOSITE, convertComposite],
  [RE_COMPOSITE_END, (_, { region }) => (region?.isConcurrent ? 'end; end' : 'end')],
  [RE_REGION_DIVIDER, (_, { region }) => region && `end; ${formatRegion(region)}`],
  [RE_CLASS, convertClass],
  [RE_STYLE, convertStyle],
  [RE_TRANSITION, convertTransition],
  [RE_ALIAS, ([, , state], { states }) => formatDeclaration(state!, states)],
  [RE_DESCRIPTION, ([, state], { states }) => formatDeclaration(state!, states)],
  [RE_DECLARATION, ([, state, classSuffix], { states }) => formatDeclaration(state!, states, classSuffix)],
]

function formatLabel(state: string, { labels }: StateDeclarations): string {
  return quoteLabel(labels.get(state) ?? state)
}

/** `classSuffix` has the form `:::name`. */
function formatState(state: string, states: StateDeclarations, classSuffix = ''): string {
  const kind = states.pseudostates.get(state)
  if (kind === 'fork' || kind === 'join') return `${ids.bar}-${state}[" "]`
  if (states.composites.has(state)) return `${toNodeId(state)}${classSuffix}`

  const shape = kind === 'choice' ? '{" "}' : `(${formatLabel(state, states)})`
  return `${toNodeId(state)}${shape}${classSuffix}`
}

/** A composite state is declared by its subgraph instead. */
function formatDeclaration(state: string, states: StateDeclarations, classSuffix?: string): string {
  return states.composites.has(state) ? '' : formatState(state, states, classSuffix)
}

/** Each region has its own start and end. */
function formatDot(kind: 'start' | 'end', region: StateRegion | undefined): string {
  const id = region ? `${ids[kind]}-${region.id}` : ids[kind]
  return `${id}((" "))`
}

function formatRegion({ id }: StateRegion): string {
  return `subgraph state-part-${id}[" "]`
}

function formatNote({ id, state, text }: StateNote, states: StateDeclarations): string {
  return `${formatState(state, states)} -.- ${ids.note}-${id}[${quoteLabel(text)}]:::remark`
}

function formatComposite(state: string, states: StateDeclarations): string {
  return `subgraph ${toNodeId(state)}[${formatLabel(state, states)}]`
}

/** Puts a state in its group before another subgraph can take it. Mermaid merges subgraphs with the same ID. */
function formatClaim({ state, owner }: MisplacedState, states: StateDeclarations): string {
  const subgraph = owner.isConcurrent ? formatRegion(owner) : formatComposite(owner.state, states)
  return `${subgraph}; ${formatState(state, states)}; end`
}

function convertComposite([, , state]: RegExpExecArray, { states, region }: LineContext): string {
  const subgraph = formatComposite(state!, states)
  return region?.isConcurrent ? `${subgraph}; ${formatRegion(region)}` : subgraph
}

function convertClass([, names, className]: RegExpExecArray): string {
  const nodeIds = names!.split(',').map(state => toNodeId(state.trim()))
  return `class ${nodeIds.join(',')} ${className}`
}

function convertStyle([, state, css]: RegExpExecArray, { states }: LineContext): string | undefined {
  if (states.pseudostates.has(state!)) return undefined
  return `${formatState(state!, states)}; style ${toNodeId(state!)} ${css}`
}

function convertTransition(match: RegExpExecArray, { states, region }: LineContext): string {
  const [, from, fromClass, to, toClass, label] = match
  const source = from === '[*]' ? formatDot('start', region) : formatState(from!, states, fromClass)
  const target = to === '[*]' ? formatDot('end', region) : formatState(to!, states, toClass)
  const arrow = label ? `-->|${quoteLabel(label)}|` : '-->'

  return `${source} ${arrow} ${target}`
}

function convertLine({ text, note, region }: StateLine, states: StateDeclarations): string | undefined {
  if (note) return formatNote(note, states)

  for (const [pattern, convert] of STATEMENTS) {
    const match = pattern.exec(text)
    if (match) return convert(match, { states, region })
  }

  return undefined
}

/**
 * Converts a state diagram to a flowchart line by line, so that line numbers in the code fence stay valid.
 * @returns undefined if it uses syntax that a flowchart can't express
 */
export function convertStateDiagram(source: string): string | undefined {
  const diagram = parseStateDiagram(source)
  if (!diagram) return undefined

  const { lines, headIndex, direction, states } = diagram
  const misplaced = findMisplacedStates(lines, states.composites)
  // A merged subgraph keeps its first direction, and a direction needs a line of its own.
  const directed = lines.filter(({ text }) => RE_DIRECTION.test(text)).map(({ region }) => region)
  if (misplaced.some(({ owner }) => directed.includes(owner))) return undefined

  const head = [`flowchart ${direction}`, ...misplaced.map(state => formatClaim(state, states))].join('; ')
  const converted = lines.map((line, index) => (index === headIndex ? head : convertLine(line, states)))

  return converted.includes(undefined) ? undefined : converted.join('\n')
}

/** The size on the stage of a start or end dot, or of a fork or join bar. Undefined for other nodes. */
export function getMarkerSize(id: string, isHorizontal: boolean): { width: number; height: number } | undefined {
  if (RE_DOT.test(id)) return { width: 22, height: 22 }
  if (id.startsWith(ids.bar)) return isHorizontal ? { width: 10, height: 96 } : { width: 120, height: 10 }
  return undefined
}
