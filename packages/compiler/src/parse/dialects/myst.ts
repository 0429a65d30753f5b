import type { List, ListItem } from 'mdast'
import type { Fence } from '../scanner/visit-fences.ts'
import type { BlockContext, Dialect } from './dialect.ts'
import { isMap, isScalar, parseDocument } from 'yaml'
import { collapseWhitespace } from '../../text/collapse-whitespace.ts'
import { getFileLanguage } from '../includes/parse-include.ts'
import { parseCached } from '../markdown/parse.ts'
import { visitFences } from '../scanner/visit-fences.ts'
import { isNotesName } from '../speaker-notes/patterns.ts'
import { containers } from './colon-directives.ts'
import { crossReferences } from './cross-references.ts'
import { definitionLists } from './pandoc/definition-lists.ts'
import {
  formatCaptionedImage,
  formatContainerOpening,
  formatFenceOptions,
  formatTable,
} from './shared/format-markdown.ts'
import { getTextBelow } from './shared/lines.ts'

const RE_DIRECTIVE = /^\{([a-z][\w:-]*)\}(.*)$/
const RE_DIRECTIVE_START = /[`~:]{3}[ \t]*\{[a-z]/
const RE_COMMENT = /^%(?:[ \t]|$)/m
const RE_OPTION = /^[ \t]*:([\w-]+):(.*)$/
const RE_OPTION_NAME = /^[a-z][\w-]*$/
const RE_YAML_FENCE = /^[ \t]*-{3,}[ \t]*$/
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
/** Directives that only a site can render, and the start and end markers of gated directives. */
const RE_IGNORED = /^(?:eval-rst|toctree|tableofcontents|contents|bibliography|index|raw|[\w:]+-(?:start|end))$/
const RE_ADMONITION =
  /^(?:note|tip|hint|important|warning|caution|attention|danger|error|seealso|admonition|dropdown|topic|sidebar|margin|epigraph|exercise|solution|definition|theorem|lemma|proof|example|remark|todo|glossary|table|versionadded|versionchanged|deprecated|[^-\n\r:\u2028\u2029]*[-:].*)$/
const IMAGE_DIRECTIVES = new Set(['figure', 'image'])
/** Directives whose argument is a reference label and not a title. */
const RE_LABELLED = /^(?:solution|exercise)$/
/** Tabs, grids and cards keep their directive names. */
const RE_PANE_GROUP = /^(?:tab-set|tab-item|grid|grid-item-card|card)$/

/** Converts admonitions, code, math, tables and images to Markdown, preserving line numbers. */
function convertMyst(text: string, { privateIds }: BlockContext): string {
  const lines = text.split('\n')
  const titles = new Map([...findTargetTitles(lines)].filter(([id]) => !privateIds.has(id)))
  const code = new Set<number>()
  visitFences(lines, fence => {
    const isCode = rewriteDirective(lines, fence)
    if (isCode) lines.slice(fence.at, fence.end + 1).forEach((_, i) => code.add(fence.at + i))
    return isCode
  })
  return lines.map((line, at) => (code.has(at) ? line : convertRoles(line, titles))).join('\n')
}

/** Any other name is the language of an executable notebook cell. */
function isDirective(name: string, marker: string): boolean {
  return (
    marker.startsWith(':') ||
    CODE.has(name) ||
    isNotesName(name) ||
    RE_IGNORED.test(name) ||
    RE_ADMONITION.test(name) ||
    IMAGE_DIRECTIVES.has(name) ||
    /^(?:math|list-table)$/.test(name)
  )
}

/** Lists the names of the directives outside code. */
function listDirectives(text: string): string[] {
  const names: string[] = []
  visitFences(text.split('\n'), ({ marker, info }) => {
    const name = RE_DIRECTIVE.exec(info)?.[1]
    if (name === undefined || !isDirective(name, marker)) return !marker.startsWith(':')

    names.push(name)
    return CODE.has(name)
  })
  return names
}

function hasNotesOrComments(text: string): boolean {
  const names = RE_DIRECTIVE_START.test(text) ? listDirectives(text) : []
  return names.some(isNotesName) || (names.length > 0 && RE_COMMENT.test(text))
}

/** Rewrites one directive in place. Returns whether the fence now contains code. */
function rewriteDirective(lines: string[], { at, indent, marker, info, end }: Fence): boolean {
  const isColons = marker.startsWith(':')
  const [, name, raw = ''] = RE_DIRECTIVE.exec(info) ?? []
  if (name === undefined || !isDirective(name, marker)) return !isColons
  if (isNotesName(name)) {
    ;[lines[at], lines[end]] = [`${indent}::: notes`, `${indent}:::`]
    return false
  }
  const argument = raw.trim()
  // Code and formulas can start with `---` themselves.
  const mayHaveYaml = name === 'literalinclude' || !(CODE.has(name) || name === 'math')
  const options = (mayHaveYaml && extractYamlOptions(lines, at + 1, end)) || extractOptions(lines, at + 1)
  if (CODE.has(name)) {
    const body = lines.slice(at + 1 + options.size, end)
    // Line numbers don't count the blank line below the options.
    const countsLines = [...options.keys()].some(option => option.includes('line'))
    const content = countsLines && body[0]?.trim() === '' ? body.slice(1) : body
    // Pad after the closing fence, so that the code has no extra blank lines.
    const fence = isColons ? '```' : marker
    lines.splice(
      at,
      end - at + 1,
      `${indent}${fence}${formatFenceInfo(name, argument, options)}`,
      ...content,
      `${indent}${fence}`,
      ...Array.from<string>({ length: end - at - 1 - content.length }).fill(''),
    )
    return true
  }
  if (RE_IGNORED.test(name)) {
    lines.fill('', at, end + 1)
  } else if (name === 'math') {
    lines[at] = lines[end] = `${indent}$$`
  } else if (IMAGE_DIRECTIVES.has(name)) {
    // The first paragraph is the caption. The rest follows the image.
    const from = lines.findIndex((line, i) => i >= end || (i > at && line.trim() !== ''))
    const to = lines.findIndex(
      (line, i) => i >= end || (i >= from && (line.trim() === '' || /^[ \t]*(?:`{3}|~{3}|:{3})/.test(line))),
    )
    const caption = lines
      .slice(from, to)
      .map(line => line.trim())
      .join(' ')
    lines.fill('', from, to)
    const others = [...options].flatMap(([name, value]) => (name === 'alt' ? [] : { name, value }))
    lines[at] = `${indent}${formatCaptionedImage(argument, options.get('alt'), caption, others)}`
    lines[end] = ''
  } else if (name === 'list-table') {
    const rows = convertListTable(lines.slice(at + 1 + options.size, end))
    const tableLines = [...(argument && rows.length + 3 <= end - at + 1 ? [`**${argument}**`, ''] : []), ...rows]
    lines.splice(at, end - at + 1, ...Array.from({ length: end - at + 1 }, (_, i) => tableLines[i] ?? ''))
  } else {
    lines[at] = RE_PANE_GROUP.test(name)
      ? `${indent}${isColons ? marker : ':::'}${name}[${argument.replace(/[[\]]/g, '')}]`
      : formatContainerOpening(indent, RE_LABELLED.test(name) ? '' : argument)
    lines[end] = `${indent}:::`
  }
  return false
}

/** Writes a code directive's argument and options as those of a fence. */
function formatFenceInfo(name: string, argument: string, options: Map<string, string>): string {
  const isFile = name === 'literalinclude'
  const language =
    options.get('language') ?? (isFile ? getFileLanguage(argument) : name === 'mermaid' ? name : argument)
  const entries = [...(isFile ? [['file', argument] as const] : []), ...options].filter(([key]) => key !== 'language')
  return entries.length > 0 ? `${language || 'text'} ${formatFenceOptions(entries)}` : language
}

/** Reads a directive's option lines and blanks them. */
function extractOptions(lines: string[], from: number): Map<string, string> {
  const options = new Map<string, string>()
  for (let at = from; ; at++) {
    const [, name, value = ''] = RE_OPTION.exec(lines[at] ?? '') ?? []
    if (name === undefined) return options
    // A value can be quoted, as in YAML.
    options.set(name, value.trim().replace(/^(["'])((?:(?!\1).)*)\1$/, '$2'))
    lines[at] = ''
  }
}

/** Reads options that are written as YAML between `---` lines, and blanks them. Returns undefined if there are none. */
function extractYamlOptions(lines: string[], from: number, end: number): Map<string, string> | undefined {
  if (!RE_YAML_FENCE.test(lines[from] ?? '')) return undefined

  const length = lines.slice(from + 1, end).findIndex(line => RE_YAML_FENCE.test(line))
  const source = lines.slice(from + 1, from + 1 + Math.max(length, 0)).join('\n')
  const { contents, errors } = parseDocument(source, { schema: 'failsafe', logLevel: 'silent' })
  if (errors.length > 0 || !isMap(contents)) return undefined

  const options = contents.items.map(({ key, value }): [string, string] => [
    String(key),
    collapseWhitespace(String((isScalar(value) ? value.value : value) ?? '')),
  ])
  if (!options.every(([name]) => RE_OPTION_NAME.test(name))) return undefined

  lines.fill('', from, from + length + 2)
  return new Map(options)
}

/** Converts a list of lists to a table, one row per outer item. */
function convertListTable(lines: string[]): string[] {
  const indent = Math.min(...lines.filter(line => line.trim() !== '').map(line => line.search(/\S/)))
  const text = lines.map(line => line.slice(indent)).join('\n')
  const [list] = parseCached(text).children.filter(({ type }) => type === 'list') as List[]
  const rows = (list?.children ?? []).map(({ children }) =>
    children.flatMap(cells => (cells.type === 'list' ? cells.children : [])),
  )
  return rows.length > 0 ? formatTable(rows.map(cells => cells.map(cell => convertCell(cell, text)))) : []
}

/** Puts an item's content on one line for a table cell. Code lines are separated by `<br>`. */
function convertCell({ children }: ListItem, text: string): string {
  return children
    .map(block =>
      block.type === 'code'
        ? block.value
            .split('\n')
            .filter(line => line.trim() !== '')
            .map(line => `\`\` ${line} \`\``)
            .join('<br>')
        : text.slice(block.position!.start.offset, block.position!.end.offset).replace(/\s*\n\s*/g, ' '),
    )
    .join('<br>')
    .replace(/(?<!\\)\|/g, '\\|')
}

const RE_TARGET = /^\(([^()\s][^()]*)\)=[ \t]*$/

/** Maps each `(name)=` target to the title of the heading below it. */
function findTargetTitles(lines: string[]): Map<string, string> {
  return new Map(
    lines.flatMap((line, at) => {
      const [, name] = RE_TARGET.exec(line) ?? []
      const [, title] = /^#{1,6}[ \t](.+)$/.exec(getTextBelow(lines, at, 3)) ?? []
      return name !== undefined && title !== undefined ? [[name, title.trim()] as const] : []
    }),
  )
}

const RE_ROLE = /\{([a-z][\w:+-]*)\}`([^`\n]+)`/g
const RE_CODE_ROLE = /^(?:code|py|func|meth|class|mod|attr|data|file|command|option|envvar|program|c|cpp|js)(?::|$)/

/** Removes targets, comments and block breaks, and replaces roles with their text. */
function convertRoles(line: string, titles: Map<string, string>): string {
  if (RE_TARGET.test(line) || RE_COMMENT.test(line) || /^\+{3}(?:[ \t]*\{.*\})?[ \t]*$/.test(line)) return ''
  return line.replace(RE_ROLE, (_, role: string, raw: string) => {
    const label = raw.replace(/(?<=.)<[^<>]*>$/, '').trim()
    if (role === 'math') return `$${raw}$`
    if (role === 'sub' || role === 'sup') return `<${role}>${raw}</${role}>`
    if (RE_CODE_ROLE.test(role)) return `\`${label.replace(/^[~!]/, '')}\``
    return (titles.get(raw) ?? label).replace(/[ \t]*(?:%s|\{(?:number|name)\})/g, '').trim()
  })
}

/** MyST, Jupyter Book and Sphinx. */
export const myst: Dialect = {
  name: 'myst',
  unwrapsCode: true,
  selectors: {
    projectFiles: ['myst.yml', '_toc.yml', 'conf.py'],
    frontmatter: /^(?:jupytext|kernelspec|myst):/m,
    markup: [
      text => RE_DIRECTIVE_START.test(text) && listDirectives(text).length > 0,
      /(?<![\w$])\{(?:ref|doc|numref|eq|cite|term|math|py:\w+)\}`/,
      /^\([\w:-]+\)=\n+#/m,
    ],
    hasPrivateText: hasNotesOrComments,
  },
  extends: [containers, crossReferences, definitionLists],
  blocks: [{ rewrite: convertMyst }],
}
