import { getDiagramType } from '#unfold/mermaid'
import { REGISTERED_PREFIX } from './pack-icons.ts'

/** Other types, such as sequence diagrams and pie charts, show `fa:fa-user` as text. */
export const RE_TYPE_WITH_ICONS =
  /^(?:flowchart|graph|stateDiagram|classDiagram|erDiagram|block|mindmap|kanban|architecture)$/

const RE_LABEL_ICONS = /(?:\bfa[bklrs]?:fa-[\w-]+ *)+/g
const RE_LABEL_START = /(?:[[({|"`:]|\w>|\[[/\\]|--|==|-\.|^)$/
const RE_LABEL_END = /^(?:[\])}|"`]|[/\\]\]|--|==|\.-|$)/
const RE_ICON_PREFIX = /\b[a-z][\w-]{0,40}:(?:fa-)?/g
/** `@{ … }`, with its node's ID, label in brackets and class. */
const RE_METADATA =
  /(?<![\p{L}\p{N}_])([\p{L}\p{N}_]+)([[({>]+(?:"[^"]*"|[^"[\](){}>\n][^"[\](){}\n]*)[\])}]+)?(:::[\w-]+)?@\{((?:"[^"]*"|[^"{}])*)\}/gu
const RE_LABELLED_NODE = /(?<![\p{L}\p{N}_])[\p{L}\p{N}_]+(?=[[({>]|@\{[^{}]*\blabel: *(?!["']{2})\S)/gu
const RE_PROPERTY = /\b(\w+): *(?:"([^"]*)"|'([^'\n]*)'|([^\s,"'][^,\n]*))/g
/** Mermaid has these icons, and draws a question mark for any other. */
const RE_SERVICE_ICON =
  /^([ \t]*(?:service|group)[ \t]+[\w-]+)[ \t]*\((?!(?:cloud|database|disk|internet|server|blank)\))([\w:-]+)\)/gm
const RE_MINDMAP_ICON = /^[ \t]*::icon\(.*\)/gm

/** `fa:fa-paper-plane` → `paper plane` */
function getIconName(icon: string): string {
  return icon.replace(RE_ICON_PREFIX, '').replaceAll('-', ' ')
}

function removeLabelIcons(line: string): string {
  if (line.trimStart().startsWith('%%')) return line

  return line.replace(RE_LABEL_ICONS, (icons, offset: number) => {
    const isFirst = RE_LABEL_START.test(line.slice(0, offset).trimEnd())
    return isFirst && RE_LABEL_END.test(line.slice(offset + icons.length)) ? getIconName(icons) : ''
  })
}

function readProperties(body: string): Record<string, string> {
  return Object.fromEntries(
    Array.from(body.matchAll(RE_PROPERTY), ([, key, ...values]) => [key!, values.join('').trim()] as const),
  )
}

/** Turns `a@{ icon: "fa:user", label: "Sender" }` into `a["Sender"]`. */
function replaceIconShapes(source: string, kept: string[]): string {
  const labelled = new Set(source.match(RE_LABELLED_NODE))
  let result = ''
  let position = 0

  for (const match of source.matchAll(RE_METADATA)) {
    const [node, id, brackets = '', className = '', body] = match
    const { icon, label } = readProperties(body!)
    if (!icon) continue

    const text = label || (labelled.has(id!) ? '' : getIconName(icon))
    const box = kept.includes(icon)
      ? node.replace(/\bicon: *["']/, `$&${REGISTERED_PREFIX}`)
      : id + (text ? `["${text.replaceAll('"', '#quot;')}"]` : brackets) + className
    const before = result + source.slice(position, match.index)

    // Clicks refer to line numbers, so blank lines make up for those that were joined.
    const lineStart = before.lastIndexOf('\n') + 1
    const blankLines = '\n'.repeat(node.split('\n').length - box.split('\n').length)
    result = before.slice(0, lineStart) + blankLines + before.slice(lineStart) + box
    position = match.index + node.length
  }
  return result + source.slice(position)
}

/** A service's tile can show text instead of an icon. */
function replaceServiceIcon(start: string, icon: string, kept: string[]): string {
  if (kept.includes(icon)) return `${start}(${REGISTERED_PREFIX}${icon})`
  return start.trimStart().startsWith('service') ? `${start} "${getIconName(icon)}"` : start
}

/** A node keeps its label, or gets the name of its icon if it has none. The `kept` icons get their registered names. */
export function removeIcons(source: string, kept: string[] = []): string {
  const type = getDiagramType(source)
  if (!RE_TYPE_WITH_ICONS.test(type)) return source
  if (type === 'architecture')
    return source.replace(RE_SERVICE_ICON, (_, start: string, icon: string) => replaceServiceIcon(start, icon, kept))

  const isFlowchart = type === 'flowchart' || type === 'graph'
  const text = isFlowchart ? replaceIconShapes(source, kept) : source.replace(RE_MINDMAP_ICON, '')
  return text.split('\n').map(removeLabelIcons).join('\n')
}
