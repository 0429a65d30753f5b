import type { DiagramLayout } from './layout-types.ts'

const name = String.raw`[\p{L}\p{N}_]+`
/** Lines that mean the same in a flowchart. */
const RE_PASSTHROUGH = /^(?:%%(?!\{).*|acc(?:Title|Descr) ?:.*)?$/
const RE_HEAD = /^stateDiagram(?:-v2)?$/
const RE_DIRECTION = /^direction (TB|TD|BT|LR|RL)$/
const end = String.raw`(\[\*\]|${name})(:::[\w-]+)?`
const RE_TRANSITION = new RegExp(String.raw`^${end} ?--> ?${end}(?: ?: ?(.*))?$`, 'u')
const RE_ALIAS = new RegExp(`^state "([^"]+)" as (${name})$`, 'u')
const RE_DESCRIPTION = new RegExp(`^(${name}) ?:(?!::) ?(.+)$`, 'u')
const RE_DECLARATION = new RegExp(`^(?:state )?(${name})(:::[\\w-]+)?$`, 'u')
const RE_PSEUDOSTATE = new RegExp(`^state (${name}) (?:<<|\\[\\[)(choice|fork|join)(?:>>|\\]\\])$`, 'u')
/** Opens a composite state. */
const RE_COMPOSITE = new RegExp(`^state (?:"([^"]+)" as )?(${name}) ?\\{$`, 'u')
const RE_NOTE = new RegExp(`^note (?:left|right) of (${name})(?: ?: ?(.+))?$`, 'u')
const RE_CLASS = new RegExp(`^class (${name}(?: ?, ?${name})*) ([\\w-]+)$`, 'u')
const RE_STYLE = new RegExp(`^style (${name}) (.+)$`, 'u')

/**
 * IDs for start and end markers, notes and fork or join bars. They can't collide with an author's states. Styled in
 * src/styles/diagram.css.
 */
const ids = { start: 'state-start', end: 'state-end', note: 'state-note', bar: 'state-bar' } as const
const RE_DOT = /^state-(?:start|end)[-\d]*$/

const ESCAPES: Record<string, string> = { '"': '#quot;', '<': '#lt;', '>': '#gt;', '\\n': '<br>' }
const quoteLabel = (words: string) => `"${words.replace(/<br ?\/?>|["<>]|\\n/g, sign => ESCAPES[sign] ?? sign)}"`
/** Adds a prefix, since names such as `end` are flowchart keywords. */
const toNodeId = (state: string) => `s_${state}`

/** Collects the shapes, labels and groups declared anywhere in the diagram. */
function readStates(lines: readonly string[]) {
  const found = {
    shapes: new Map<string, string>(),
    labels: new Map<string, string>(),
    groups: new Set<string>(),
    hasSeveralLabels: false,
  }
  for (const line of lines.filter(line => !RE_PASSTHROUGH.test(line))) {
    const [, shaped, shape] = RE_PSEUDOSTATE.exec(line) ?? []
    const [, title, group] = RE_COMPOSITE.exec(line) ?? []
    const [, described, as] = RE_ALIAS.exec(line) ?? []
    const [, state, words] = RE_DESCRIPTION.exec(line) ?? []
    if (shaped) found.shapes.set(shaped, shape!)
    if (group) found.groups.add(group)
    const labelled = as ?? (title && group) ?? state
    if (!labelled) continue
    found.hasSeveralLabels ||= found.labels.has(labelled)
    found.labels.set(labelled, (described ?? title ?? words)!)
  }
  return found
}

/** Returns the opening lines of composite states that have concurrent regions. */
function findConcurrentStates(lines: readonly string[]): Set<number> {
  const open: number[] = []
  const concurrent = new Set<number>()
  for (const [i, line] of lines.entries()) {
    if (RE_COMPOSITE.test(line)) open.push(i)
    else if (line === '}') open.pop()
    else if (line === '--' && open.length > 0) concurrent.add(open.at(-1)!)
  }
  return concurrent
}

/**
 * Converts a state diagram to a flowchart line by line, so that line numbers in the code fence stay valid.
 * @param source Mermaid source
 * @returns undefined if it uses syntax that a flowchart can't express
 */
export function convertStateDiagram(source: string): string | undefined {
  const lines = source.split('\n').map(line => line.trim().replace(/\s+/g, ' ').replace(/ ?;$/, ''))
  const head = lines.findIndex(line => RE_HEAD.test(line))
  if (head < 0 || lines.slice(0, head).some(line => !RE_PASSTHROUGH.test(line))) return undefined
  const { shapes, labels, groups, hasSeveralLabels } = readStates(lines)
  // Mermaid draws further descriptions in a second compartment.
  if (hasSeveralLabels) return undefined
  const concurrent = findConcurrentStates(lines)
  const direction =
    lines
      .slice(0, lines.findIndex(line => RE_COMPOSITE.test(line)) >>> 0)
      .map(line => RE_DIRECTION.exec(line)?.[1])
      .find(Boolean) ?? 'TB'
  /** Stack of open composite states: the current region's number, and whether there are several. */
  const open: { part: number; isParted: boolean }[] = []
  let parts = 0
  let notes = 0
  let note: { of: string; words: string[] } | undefined

  const formatNode = (state: string, end: 'start' | 'end', style = '') => {
    if (state === '[*]') return `${ids[end]}${open.length ? `-${open.at(-1)!.part}` : ''}((" "))`
    const label = quoteLabel(labels.get(state) ?? state)
    const shape = shapes.get(state)
    if (shape && shape !== 'choice') return `${ids.bar}-${state}[" "]`
    const own = groups.has(state) ? '' : shape ? '{" "}' : `(${label})`
    return `${toNodeId(state)}${own}${style}`
  }
  const formatNote = (state: string, words: string) =>
    `${formatNode(state, 'start')} -.- ${ids.note}-${notes++}[${quoteLabel(words)}]:::remark`
  const formatRegion = () => `subgraph state-part-${parts}[" "]`

  const converted = lines.map((line, i): string | undefined => {
    if (note) {
      const { of, words } = note
      if (!/^end ?note$/.test(line)) {
        words.push(line)
        return ''
      }
      note = undefined
      return formatNote(of, words.join('<br>'))
    }
    if (i === head) return `flowchart ${direction}`
    if (RE_PASSTHROUGH.test(line) || line.startsWith('classDef ')) return line
    if (RE_DIRECTION.test(line)) return open.length > 0 ? line : ''
    if (RE_PSEUDOSTATE.test(line)) return ''
    const [, , group] = RE_COMPOSITE.exec(line) ?? []
    if (group) {
      open.push({ part: ++parts, isParted: concurrent.has(i) })
      return `subgraph ${toNodeId(group)}[${quoteLabel(labels.get(group) ?? group)}]${concurrent.has(i) ? `; ${formatRegion()}` : ''}`
    }
    if (line === '}') return open.pop()?.isParted ? 'end; end' : 'end'
    if (line === '--' && open.length > 0) {
      open.at(-1)!.part = ++parts
      return `end; ${formatRegion()}`
    }
    const [, noted, noteText] = RE_NOTE.exec(line) ?? []
    if (noted) {
      note = noteText ? undefined : { of: noted, words: [] }
      return noteText ? formatNote(noted, noteText) : ''
    }
    const [, styled, style] = RE_CLASS.exec(line) ?? []
    if (styled) return `class ${styled.split(/ ?, ?/).map(toNodeId).join(',')} ${style}`
    const [, painted, declarations] = RE_STYLE.exec(line) ?? []
    if (painted)
      return shapes.has(painted)
        ? undefined
        : `${formatNode(painted, 'start')}; style ${toNodeId(painted)} ${declarations}`
    const [, from, fromStyle, to, toStyle, words] = RE_TRANSITION.exec(line) ?? []
    if (from && to)
      return `${formatNode(from, 'start', fromStyle)} -->${words ? `|${quoteLabel(words)}|` : ''} ${formatNode(to, 'end', toStyle)}`
    const [, alone, aloneStyle] = RE_DECLARATION.exec(line) ?? []
    const declared = RE_ALIAS.exec(line)?.[2] ?? RE_DESCRIPTION.exec(line)?.[1] ?? alone
    return declared && (groups.has(declared) ? '' : formatNode(declared, 'start', aloneStyle))
  })
  return converted.every(line => line !== undefined) ? converted.join('\n') : undefined
}

/** Turns fork and join nodes into bars across their edges, and start and end nodes into dots. */
export function resizeForkBars(layout: DiagramLayout): DiagramLayout {
  return {
    ...layout,
    nodes: layout.nodes.map(node => {
      if (RE_DOT.test(node.id)) return { ...node, isDot: true }
      if (!node.id.startsWith(ids.bar)) return node
      const points = layout.edges.find(({ from, to }) => from === node.id || to === node.id)?.points ?? []
      const [first, second] = points
      const isVertical = first && second && Math.abs(first.y - second.y) < 1
      return { ...node, ...(isVertical ? { width: 12, height: 130 } : { width: 130, height: 12 }) }
    }),
  }
}

/** The size on the stage of a start or end dot, or of a fork or join bar. Undefined for other nodes. */
export function getMarkerSize(id: string, isHorizontal: boolean): { width: number; height: number } | undefined {
  if (RE_DOT.test(id)) return { width: 22, height: 22 }
  if (id.startsWith(ids.bar)) return isHorizontal ? { width: 10, height: 96 } : { width: 120, height: 10 }
  return undefined
}
