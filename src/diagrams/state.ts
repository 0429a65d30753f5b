import type { Layout } from './laid.ts'

const name = String.raw`[\p{L}\p{N}_]+`
/** The words of a state diagram that a flowchart has as well. */
const RE_SAME = /^(?:%%(?!\{).*|acc(?:Title|Descr) ?:.*)?$/
const RE_HEAD = /^stateDiagram(?:-v2)?$/
const RE_DIRECTION = /^direction (TB|TD|BT|LR|RL)$/
const end = String.raw`(\[\*\]|${name})(:::[\w-]+)?`
const RE_WAY = new RegExp(String.raw`^${end} ?--> ?${end}(?: ?: ?(.*))?$`, 'u')
const RE_AS = new RegExp(`^state "([^"]+)" as (${name})$`, 'u')
const RE_SAYS = new RegExp(`^(${name}) ?: ?(.+)$`, 'u')
const RE_ALONE = new RegExp(`^(?:state )?(${name})(:::[\\w-]+)?$`, 'u')
const RE_SHAPED = new RegExp(`^state (${name}) (?:<<|\\[\\[)(choice|fork|join)(?:>>|\\]\\])$`, 'u')
/** A state with others in it. */
const RE_OPENS = new RegExp(`^state (?:"([^"]+)" as )?(${name}) ?\\{$`, 'u')
const RE_NOTE = new RegExp(`^note (?:left|right) of (${name})(?: ?: ?(.+))?$`, 'u')
const RE_CLASS = new RegExp(`^class (${name}(?: ?, ?${name})*) ([\\w-]+)$`, 'u')

/**
 * Ids of where it begins and ends, of notes, and of bars, where ways part or meet;
 * no state of an author's can have them.
 * src/styles/diagram.css draws them.
 */
const ids = { start: 'state-start', end: 'state-end', note: 'state-note', bar: 'state-bar' } as const

const signs: Record<string, string> = { '"': '#quot;', '<': '#lt;', '>': '#gt;', '\\n': '<br>' }
const quoted = (words: string) => `"${words.replace(/<br ?\/?>|["<>]|\\n/g, sign => signs[sign] ?? sign)}"`
/** Some names, such as `end`, are words of flowcharts. */
const idOf = (state: string) => `s_${state}`

/** What a state diagram says of its states, wherever it says it. */
function readStates(lines: readonly string[]) {
  const found = { shapes: new Map<string, string>(), labels: new Map<string, string>(), groups: new Set<string>() }
  for (const line of lines.filter(line => !RE_SAME.test(line))) {
    const [, shaped, shape] = RE_SHAPED.exec(line) ?? []
    const [, title, group] = RE_OPENS.exec(line) ?? []
    const [, described, as] = RE_AS.exec(line) ?? []
    const [, state, words] = RE_SAYS.exec(line) ?? []
    if (shaped)
      found.shapes.set(shaped, shape!)
    if (group)
      found.groups.add(group)
    if (as ?? (title && group) ?? state)
      found.labels.set((as ?? (title && group) ?? state)!, (described ?? title ?? words)!)
  }
  return found
}

/** Which states with others in them have parts that happen at once, by the lines at which they open. */
function partedAt(lines: readonly string[]): Set<number> {
  const open: number[] = []
  const parted = new Set<number>()
  for (const [i, line] of lines.entries()) {
    if (RE_OPENS.test(line))
      open.push(i)
    else if (line === '}')
      open.pop()
    else if (line === '--' && open.length > 0)
      parted.add(open.at(-1)!)
  }
  return parted
}

/**
 * A state diagram as a flowchart, which we draw and unfold ourselves:
 * line by line, so that the lines that a fence names stay the same.
 * @param source in Mermaid's language
 * @returns nothing for one that says what a flowchart can't
 */
export function asFlowchart(source: string): string | undefined {
  const lines = source.split('\n').map(line => line.trim().replace(/\s+/g, ' ').replace(/ ?;$/, ''))
  const head = lines.findIndex(line => RE_HEAD.test(line))
  if (head < 0 || lines.slice(0, head).some(line => !RE_SAME.test(line)))
    return undefined
  const { shapes, labels, groups } = readStates(lines)
  const parted = partedAt(lines)
  const direction = lines.slice(0, lines.findIndex(line => RE_OPENS.test(line)) >>> 0)
    .map(line => RE_DIRECTION.exec(line)?.[1])
    .find(Boolean) ?? 'TB'
  /** States that are open, each with the number of its part, and whether it has several. */
  const open: { part: number, isParted: boolean }[] = []
  let parts = 0
  let notes = 0
  let note: { of: string, words: string[] } | undefined

  const node = (state: string, end: 'start' | 'end', style = '') => {
    if (state === '[*]')
      return `${ids[end]}${open.length ? `-${open.at(-1)!.part}` : ''}((" "))`
    const label = quoted(labels.get(state) ?? state)
    const shape = shapes.get(state)
    if (shape && shape !== 'choice')
      return `${ids.bar}-${state}[" "]`
    const own = groups.has(state) ? '' : shape ? '{" "}' : `(${label})`
    return `${idOf(state)}${own}${style}`
  }
  const noteOn = (state: string, words: string) =>
    `${node(state, 'start')} -.- ${ids.note}-${notes++}[${quoted(words)}]`
  const region = () => `subgraph state-part-${parts}[" "]`

  const drawn = lines.map((line, i): string | undefined => {
    if (note) {
      const { of, words } = note
      if (!/^end ?note$/.test(line)) {
        words.push(line)
        return ''
      }
      note = undefined
      return noteOn(of, words.join('<br>'))
    }
    if (i === head)
      return `flowchart ${direction}`
    if (RE_SAME.test(line) || line.startsWith('classDef '))
      return line
    if (RE_DIRECTION.test(line))
      return open.length > 0 ? line : ''
    if (RE_SHAPED.test(line))
      return ''
    const [, , group] = RE_OPENS.exec(line) ?? []
    if (group) {
      open.push({ part: ++parts, isParted: parted.has(i) })
      return `subgraph ${idOf(group)}[${quoted(labels.get(group) ?? group)}]${parted.has(i) ? `; ${region()}` : ''}`
    }
    if (line === '}')
      return open.pop()?.isParted ? 'end; end' : 'end'
    if (line === '--' && open.length > 0) {
      open.at(-1)!.part = ++parts
      return `end; ${region()}`
    }
    const [, noted, said] = RE_NOTE.exec(line) ?? []
    if (noted) {
      note = said ? undefined : { of: noted, words: [] }
      return said ? noteOn(noted, said) : ''
    }
    const [, styled, style] = RE_CLASS.exec(line) ?? []
    if (styled)
      return `class ${styled.split(/ ?, ?/).map(idOf).join(',')} ${style}`
    const [, from, fromStyle, to, toStyle, words] = RE_WAY.exec(line) ?? []
    if (from && to)
      return `${node(from, 'start', fromStyle)} -->${words ? `|${quoted(words)}|` : ''} ${node(to, 'end', toStyle)}`
    const [, alone, aloneStyle] = RE_ALONE.exec(line) ?? []
    const declared = RE_AS.exec(line)?.[2] ?? RE_SAYS.exec(line)?.[1] ?? alone
    return declared && (groups.has(declared) ? '' : node(declared, 'start', aloneStyle))
  })
  return drawn.every(line => line !== undefined) ? drawn.join('\n') : undefined
}

/** Where ways part or meet is a bar across them. */
export function withBars(layout: Layout): Layout {
  return {
    ...layout,
    nodes: layout.nodes.map((node) => {
      if (!node.id.startsWith(ids.bar))
        return node
      const way = layout.edges.find(({ from, to }) => from === node.id || to === node.id)?.points ?? []
      const [first, second] = way
      const isUpright = first && second && Math.abs(first.y - second.y) < 1
      return { ...node, ...isUpright ? { width: 12, height: 130 } : { width: 130, height: 12 } }
    }),
  }
}

/**
 * A drawing of such a flowchart:
 * where it begins and ends is a round dot in the colour of the states, not a part of another kind.
 */
export function withDots(svg: string): string {
  return svg
    .replaceAll('--part-4', '--part-0')
    .replace(/(data-node="state-(?:start|end)[-\d]*"><ellipse [^>]*?)rx="[\d.]+" ry="[\d.]+"/g, '$1rx="8" ry="8"')
    .replace(/<g class="node"(?=[^>]* data-node="state-note)/g, '<g class="node remark"')
}
