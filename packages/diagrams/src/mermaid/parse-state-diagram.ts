/** The syntax of a state diagram, and what each of its lines needs to know about the others. */

const name = String.raw`[\p{L}\p{N}_]+`
/** Lines that mean the same in a flowchart. */
export const RE_PASSTHROUGH = /^(?:%%(?!\{).*|acc(?:Title|Descr) ?:.*)?$/
const RE_HEAD = /^stateDiagram(?:-v2)?$/
export const RE_DIRECTION = /^direction (TB|TD|BT|LR|RL)$/
const end = String.raw`(\[\*\]|${name})(:::[\w-]+)?`
export const RE_TRANSITION = new RegExp(String.raw`^${end} ?--> ?${end}(?: ?: ?(.*))?$`, 'u')
export const RE_ALIAS = new RegExp(`^state "([^"]+)" as (${name})$`, 'u')
export const RE_DESCRIPTION = new RegExp(`^(${name}) ?:(?!::) ?(.+)$`, 'u')
export const RE_DECLARATION = new RegExp(`^(?:state )?(${name})(:::[\\w-]+)?$`, 'u')
export const RE_PSEUDOSTATE = new RegExp(`^state (${name}) (?:<<|\\[\\[)(choice|fork|join)(?:>>|\\]\\])$`, 'u')
/** Opens a composite state. */
export const RE_COMPOSITE = new RegExp(`^state (?:"([^"]+)" as )?(${name}) ?\\{$`, 'u')
export const RE_COMPOSITE_END = /^\}$/
export const RE_REGION_DIVIDER = /^--$/
const RE_NOTE = new RegExp(`^note (?:left|right) of (${name})(?: ?: ?(.+))?$`, 'u')
const RE_NOTE_END = /^end ?note$/
export const RE_CLASS_DEF = /^classDef .*$/
export const RE_CLASS = new RegExp(`^class (${name}(?: ?, ?${name})*) ([\\w-]+)$`, 'u')
export const RE_STYLE = new RegExp(`^style (${name}) (.+)$`, 'u')

/** What is declared anywhere in the diagram, by state name. */
export interface StateDeclarations {
  labels: ReadonlyMap<string, string>
  /** `choice`, `fork` or `join`. */
  pseudostates: ReadonlyMap<string, string>
  composites: ReadonlySet<string>
}

/** The inside of a composite state, or one of its concurrent parts. */
export interface StateRegion {
  id: number
  isConcurrent: boolean
  /** The name of its composite state. */
  state: string
  parent?: StateRegion
}

export interface StateNote {
  id: number
  state: string
  text: string
}

export interface StateLine {
  /** Empty for the lines of a note. */
  text: string
  /** The note that ends on this line. */
  note?: StateNote
  /** The region that the line opens, closes or is in. Undefined at the top level. */
  region?: StateRegion
}

interface StateDiagram {
  lines: StateLine[]
  /** The index of the `stateDiagram` line. */
  headIndex: number
  direction: string
  states: StateDeclarations
}

function normalizeLine(line: string): string {
  return line.trim().replace(/\s+/g, ' ').replace(/ ?;$/, '')
}

function listMatches(lines: readonly string[], pattern: RegExp): RegExpExecArray[] {
  return lines.map(line => pattern.exec(line)).filter(match => match !== null)
}

function readLabel(line: string): [state: string, label: string] | undefined {
  if (RE_PASSTHROUGH.test(line)) return undefined

  const [, title, alias] = RE_ALIAS.exec(line) ?? RE_COMPOSITE.exec(line) ?? []
  if (title) return [alias!, title]

  const [, state, description] = RE_DESCRIPTION.exec(line) ?? []
  return state ? [state, description!] : undefined
}

/** Returns undefined if a state has several labels, which Mermaid draws in two compartments. */
function readDeclarations(lines: readonly string[]): StateDeclarations | undefined {
  const entries = lines.map(readLabel).filter(entry => entry !== undefined)
  const labels = new Map(entries)
  if (labels.size < entries.length) return undefined

  return {
    labels,
    pseudostates: new Map(listMatches(lines, RE_PSEUDOSTATE).map(([, state, kind]) => [state!, kind!])),
    composites: new Set(listMatches(lines, RE_COMPOSITE).map(([, , state]) => state!)),
  }
}

/** As in Mermaid, the last direction outside composite states applies to the whole diagram. */
function readDirection(lines: readonly StateLine[]): string {
  const topLevel = lines.filter(({ region }) => !region).map(({ text }) => text)
  return listMatches(topLevel, RE_DIRECTION).at(-1)?.[1] ?? 'TB'
}

function hasUnclosedNote(lines: readonly string[]): boolean {
  const lastEnd = lines.findLastIndex(line => RE_NOTE_END.test(line))
  return listMatches(lines.slice(lastEnd + 1), RE_NOTE).some(([, , text]) => !text)
}

/** Empties the lines of each note, and attaches the note to the last of them. */
function extractNotes(lines: readonly string[]): StateLine[] {
  let count = 0
  let open: { state: string; start: number } | undefined

  return lines.map((line, index): StateLine => {
    if (open) {
      if (!RE_NOTE_END.test(line)) return { text: '' }

      const note = { id: count++, state: open.state, text: lines.slice(open.start, index).join('<br>') }
      open = undefined
      return { text: '', note }
    }

    const [, state, text] = RE_NOTE.exec(line) ?? []
    if (!state) return { text: line }
    if (text) return { text: '', note: { id: count++, state, text } }

    open = { state, start: index + 1 }
    return { text: '' }
  })
}

/** Returns the opening lines of composite states that have concurrent regions. */
function findConcurrentStates(lines: readonly string[]): Set<number> {
  const open: number[] = []
  const concurrent = new Set<number>()

  for (const [index, line] of lines.entries()) {
    if (RE_COMPOSITE.test(line)) open.push(index)
    else if (RE_COMPOSITE_END.test(line)) open.pop()
    else if (RE_REGION_DIVIDER.test(line) && open.length > 0) concurrent.add(open.at(-1)!)
  }

  return concurrent
}

function assignRegions(lines: readonly StateLine[], concurrentStates: ReadonlySet<number>): StateLine[] {
  const open: StateRegion[] = []
  let count = 0

  return lines.map((line, index) => {
    if (RE_COMPOSITE_END.test(line.text)) return { ...line, region: open.pop() }

    const [, , state] = RE_COMPOSITE.exec(line.text) ?? []
    if (state) {
      open.push({ id: ++count, isConcurrent: concurrentStates.has(index), state, parent: open.at(-1) })
    } else if (RE_REGION_DIVIDER.test(line.text)) {
      const previous = open.pop()
      if (previous) open.push({ ...previous, id: ++count })
    }

    return { ...line, region: open.at(-1) }
  })
}

/** Returns undefined if the source isn't a state diagram, a note is unclosed, or a state has several labels. */
export function parseStateDiagram(source: string): StateDiagram | undefined {
  const lines = source.split('\n').map(normalizeLine)
  const headIndex = lines.findIndex(line => !RE_PASSTHROUGH.test(line))
  if (!RE_HEAD.test(lines[headIndex] ?? '')) return undefined
  if (hasUnclosedNote(lines)) return undefined

  const withNotes = extractNotes(lines)
  const statements = withNotes.map(({ text }) => text)
  const states = readDeclarations(statements)
  if (!states) return undefined

  const withRegions = assignRegions(withNotes, findConcurrentStates(statements))
  const direction = readDirection(withRegions)

  return { lines: withRegions, headIndex, direction, states }
}
