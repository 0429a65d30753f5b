import type { List, ListItem } from 'mdast'
import type { Dialect } from './dialect.ts'
import type { Fence } from './parts/fences.ts'
import { parse } from '../parse.ts'
import { isForSpeaker } from '../speaker/names.ts'
import { captioned } from './parts/captioned.ts'
import { boxOpening, eachFence } from './parts/fences.ts'

/** Whether a text has directives of MyST, as Jupyter Book and Sphinx read them: ```` ```{note} ````. */
const RE_MYST = /^[ \t]*(?:`{3,}|~{3,}|:{3,})\{[a-z][\w:-]*\}/m

const RE_DIRECTIVE = /^\{([a-z][\w:-]*)\}(.*)$/
const RE_OPTION = /^[ \t]*:([\w-]+):(.*)$/
const CODE = new Set([
  'code-block',
  'code',
  'code-cell',
  'sourcecode',
  'literalinclude',
  'prompt',
  'parsed-literal',
  'mermaid',
])
/** What only a site makes something of, and what opens or closes a box whose words stand outside of it. */
const RE_SILENT = /^(?:eval-rst|toctree|tableofcontents|contents|bibliography|index|raw|[\w:]+-(?:start|end))$/
const RE_BOX
  = /^(?:note|tip|hint|important|warning|caution|attention|danger|error|seealso|admonition|dropdown|topic|sidebar|margin|epigraph|exercise|solution|definition|theorem|lemma|proof|example|remark|todo|glossary|table|versionadded|versionchanged|deprecated|[^-\n\r:\u2028\u2029]*[-:].*)$/
const PICTURES = new Set(['figure', 'image'])
/** Boxes whose argument is a name by which others refer to them. */
const RE_LABELLED = /^(?:solution|exercise)$/
/** Sides that stand beside each other keep their names. */
const RE_SIDES = /^(?:tab-set|tab-item|grid|grid-item-card|card)$/

/** MyST's boxes, code, formulas, tables and pictures as Markdown knows them, each on the lines where they were. */
function fromMyst(text: string): string {
  const lines = text.split('\n')
  const titles = titlesOf(lines)
  const code = new Set<number>()
  eachFence(lines, (fence) => {
    const isCode = rewrite(lines, fence)
    if (isCode)
      lines.slice(fence.at, fence.end + 1).forEach((_, i) => code.add(fence.at + i))
    return isCode
  })
  return lines.map((line, at) => code.has(at) ? line : wordsOf(line, titles)).join('\n')
}

/** @returns whether what the fence holds is code now */
function rewrite(lines: string[], { at, margin, mark, info, end }: Fence): boolean {
  const isColons = mark.startsWith(':')
  const [, name, given = ''] = RE_DIRECTIVE.exec(info) ?? []
  // Any other name is a language: of a chunk that a notebook runs.
  const isKnown = name !== undefined
    && (isColons
      || CODE.has(name)
      || isForSpeaker(name)
      || RE_SILENT.test(name)
      || RE_BOX.test(name)
      || PICTURES.has(name)
      || /^(?:math|list-table)$/.test(name))
  if (!isKnown)
    return !isColons
  if (isForSpeaker(name)) {
    [lines[at], lines[end]] = [`${margin}::: notes`, `${margin}:::`]
    return false
  }
  const words = given.trim()
  const options = optionsOf(lines, at + 1)
  if (CODE.has(name)) {
    const own = lines.slice(at + 1 + options.size, end)
    // Blank lines at its end are none of the code's.
    const fence = isColons ? '```' : mark
    lines.splice(
      at,
      end - at + 1,
      `${margin}${fence}${name === 'mermaid' ? name : words}`,
      ...own,
      `${margin}${fence}`,
      ...Array.from<string>({ length: options.size }).fill(''),
    )
    return true
  }
  if (RE_SILENT.test(name)) {
    lines.fill('', at, end + 1)
  }
  else if (name === 'math') {
    lines[at] = lines[end] = `${margin}$$`
  }
  else if (PICTURES.has(name)) {
    // The first paragraph is its caption; what follows stands below it.
    const from = lines.findIndex((line, i) => i >= end || (i > at && line.trim() !== ''))
    const to = lines.findIndex(
      (line, i) => i >= end || (i >= from && (line.trim() === '' || /^[ \t]*(?:`{3}|~{3}|:{3})/.test(line))),
    )
    const caption = lines.slice(from, to).map(line => line.trim()).join(' ')
    lines.fill('', from, to)
    lines[at] = `${margin}${captioned(words, options.get('alt'), caption)}`
    lines[end] = ''
  }
  else if (name === 'list-table') {
    const rows = rowsOf(lines.slice(at + 1 + options.size, end))
    const made = [...words && rows.length + 3 <= end - at + 1 ? [`**${words}**`, ''] : [], ...rows]
    lines.splice(at, end - at + 1, ...Array.from({ length: end - at + 1 }, (_, i) => made[i] ?? ''))
  }
  else {
    lines[at] = RE_SIDES.test(name)
      ? `${margin}${isColons ? mark : ':::'}${name}[${words.replace(/[[\]]/g, '')}]`
      : boxOpening(margin, RE_LABELLED.test(name) ? '' : words)
    lines[end] = `${margin}:::`
  }
  return false
}

/** Takes away the lines that say how a directive looks. */
function optionsOf(lines: string[], from: number): Map<string, string> {
  const options = new Map<string, string>()
  for (let at = from; ; at++) {
    const [, name, value = ''] = RE_OPTION.exec(lines[at] ?? '') ?? []
    if (name === undefined)
      return options
    options.set(name, value.trim())
    lines[at] = ''
  }
}

/** A list of lists as a table: each item of the outer one is a row. */
function rowsOf(lines: string[]): string[] {
  const margin = Math.min(...lines.filter(line => line.trim() !== '').map(line => line.search(/\S/)))
  const text = lines.map(line => line.slice(margin)).join('\n')
  const [list] = parse(text).children.filter(({ type }) => type === 'list') as List[]
  const rows = (list?.children ?? []).map(({ children }) =>
    children.flatMap(cells => (cells.type === 'list' ? cells.children : [])))
  const made = rows.map(cells => `| ${cells.map(cell => cellOf(cell, text)).join(' | ')} |`)
  return made.length > 0 ? [made[0]!, `|${' --- |'.repeat(rows[0]!.length)}`, ...made.slice(1)] : []
}

/** All that an item holds on one line, as a cell of Markdown's has it; code keeps its lines. */
function cellOf({ children }: ListItem, text: string): string {
  return children
    .map(block => block.type === 'code'
      ? block.value.split('\n').filter(line => line.trim() !== '').map(line => `\`\` ${line} \`\``).join('<br>')
      : text.slice(block.position!.start.offset, block.position!.end.offset).replace(/\s*\n\s*/g, ' '))
    .join('<br>')
    .replace(/(?<!\\)\|/g, '\\|')
}

const RE_TARGET = /^\(([^()\s][^()]*)\)=[ \t]*$/

/** What the headings are called to which names are given: `(name)=` on the line above. */
function titlesOf(lines: string[]): Map<string, string> {
  return new Map(lines.flatMap((line, at) => {
    const [, name] = RE_TARGET.exec(line) ?? []
    const [, title] = /^#{1,6}[ \t](.+)$/.exec(lines.slice(at + 1, at + 4).find(next => next.trim() !== '') ?? '') ?? []
    return name !== undefined && title !== undefined ? [[name, title.trim()] as const] : []
  }))
}

const RE_ROLE = /\{([a-z][\w:+-]*)\}`([^`\n]+)`/g
const RE_CODE_ROLE = /^(?:code|py|func|meth|class|mod|attr|data|file|command|option|envvar|program|c|cpp|js)(?::|$)/

/** A line without names that others refer to, remarks and roles: `{ref}`words <name>`` → words. */
function wordsOf(line: string, titles: Map<string, string>): string {
  if (RE_TARGET.test(line) || /^%(?:[ \t]|$)/.test(line) || /^\+{3}(?:[ \t]*\{.*\})?[ \t]*$/.test(line))
    return ''
  return line.replace(RE_ROLE, (_, role: string, given: string) => {
    const words = given.replace(/(?<=.)<[^<>]*>$/, '').trim()
    if (role === 'math')
      return `$${given}$`
    if (role === 'sub' || role === 'sup')
      return `<${role}>${given}</${role}>`
    if (RE_CODE_ROLE.test(role))
      return `\`${words.replace(/^[~!]/, '')}\``
    return (titles.get(given) ?? words).replace(/[ \t]*(?:%s|\{(?:number|name)\})/g, '').trim()
  })
}

/** Articles for MyST, Jupyter Book and Sphinx. */
export const myst: Dialect = {
  blocks: [{ sign: RE_MYST, rewrite: fromMyst }],
}
