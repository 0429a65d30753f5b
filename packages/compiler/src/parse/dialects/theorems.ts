import type { Dialect, InlineMatch, LineContext } from './dialect.ts'
import { FIGURE_ID, FIGURE_REFERENCE, ID_END } from '../../model/sentinel-characters.ts'
import { findTheoremKind, THEOREM_KINDS, THEOREM_PREFIXES } from '../../model/theorem-kinds.ts'
import { containers } from './colon-directives.ts'
import { crossReferences } from './cross-references.ts'
import { formatTitleLine } from './shared/format-markdown.ts'

const PREFIX_BY_CLASS = new Map<string, string>(Array.from(THEOREM_KINDS, ([prefix, name]) => [name, prefix]))
const CLASSES = [...PREFIX_BY_CLASS.keys()].filter(name => name !== 'solution').join('|')
const ID = String.raw`(?:${THEOREM_PREFIXES})[-:][\w\p{sc=Latin}:-]*[\w\p{sc=Latin}]`

const RE_OPENING = /^([ \t>]*):{3,}[ \t]*(?:\{(.*)\}|([a-z]+))[ \t:]*$/
const RE_ATTRIBUTE = /([\w-]+)=(?:"((?:[^"\\]|\\.)*)"|'([^']*)'|(\S+))|\S+/g
const RE_HEADING_MARKS = /^[ \t>]*#{1,6}[ \t]+/
const RE_COMMENT_START = /^[ \t>]*<!--/
const RE_BLANK = /^[ \t>]*$/
/** The end of the div, or a directive that makes its text private. */
const RE_NO_PUBLIC_TEXT = /^[ \t>]*(?::{3,}[ \t]*$|<!--\s*slide:[^<>]*\b(?:skip|hide)\b)/
const RE_REFERENCE = new RegExp(`(-?)@(${ID})`, 'gu')

interface Theorem {
  /** `thm-sum`, or only `thm:` if nothing can refer to it, or `thm` if it has no number either. */
  id: string
  name: string
}

function parseTheorem(attributes: string): Theorem | undefined {
  const tokens = [...attributes.matchAll(RE_ATTRIBUTE)]
  const listNames = (sign: string) => tokens.flatMap(([token]) => (token.startsWith(sign) ? token.slice(1) : []))
  const [, , quoted, singleQuoted, bare] = tokens.find(([, key]) => key === 'name' || key === 'title') ?? []
  const name = (quoted?.replaceAll(/\\(["\\])/g, '$1') ?? singleQuoted ?? bare ?? '').trim()

  const [id = ''] = listNames('#')
  const classes = listNames('.')
  const hasKind = /^\w+[-:]/.test(id) && findTheoremKind(id) !== undefined
  const prefix = hasKind ? id.slice(0, 3) : classes.map(name => PREFIX_BY_CLASS.get(name)).find(Boolean)
  // A plain solution is a lesson's div, which has its own label.
  if (!prefix || (prefix === 'sol' && !hasKind && !name)) return undefined

  const isNumbered = !classes.includes('unnumbered') && (hasKind || !['prf', 'rem', 'sol'].includes(prefix))
  if (!isNumbered) return { id: prefix, name }
  return { id: hasKind ? id : `${prefix}:${id}`, name }
}

/** Returns the index of the next line that is neither blank nor a comment. */
function findTextBelow(lines: string[], at: number): number {
  let isInComment = false

  for (let below = at + 1; below < lines.length; below++) {
    const line = lines[below]!
    if (RE_NO_PUBLIC_TEXT.test(line)) return below

    isInComment ||= RE_COMMENT_START.test(line)
    if (!isInComment && !RE_BLANK.test(line)) return below
    if (!isInComment || !line.includes('-->')) continue
    if (!line.trimEnd().endsWith('-->')) return below
    isInComment = false
  }
  return lines.length
}

/** Starts a theorem's title with its ID, which `labelTheorems` replaces. A first heading is its name. */
function convertOpening({ line, lines, at }: LineContext): string | undefined {
  const [, indent, attributes, className] = RE_OPENING.exec(line) ?? []
  const theorem = indent === undefined ? undefined : parseTheorem(attributes ?? `.${className}`)
  if (!theorem) return undefined

  const marker = `${FIGURE_ID}${theorem.id}${ID_END}`
  const first = findTextBelow(lines, at)
  const text = lines[first] ?? ':::'
  if (RE_NO_PUBLIC_TEXT.test(text)) return indent

  if (RE_HEADING_MARKS.test(text)) {
    lines[first] = text.replace(RE_HEADING_MARKS, marks => marks + marker)
    return indent
  }

  const name = theorem.name.replaceAll(/\$[^$]*\$|\*/g, found => (found === '*' ? '&#42;' : found))
  return indent + formatTitleLine(marker, lines[at + 1]).replace(marker, () => marker + name)
}

/** A leading hyphen asks for the number alone. */
function formatReference(id: string, isNumberOnly: boolean): string {
  return `${FIGURE_REFERENCE}${isNumberOnly ? '-' : ''}${id.charAt(0).toLowerCase()}${id.slice(1)}${ID_END}`
}

function convertReferences({ match: [all], isLinkLabel, getTitles }: InlineMatch): string | undefined {
  const references = [...all.matchAll(RE_REFERENCE)]
  const isLink = all.startsWith('[') && isLinkLabel(all.slice(1, -1))
  if (isLink || references.some(([, , id = '']) => getTitles().has(id))) return undefined

  return references.map(([, hyphen, id = '']) => formatReference(id, hyphen === '-')).join(', ')
}

/** Quarto's `::: {#thm-sum}` and `@thm-sum`, and bookdown's `::: {.theorem #sum}` and `\@ref(thm:sum)`. */
export const theorems: Dialect = {
  name: 'theorems',
  selectors: {
    fence: new RegExp(String.raw`^:+(?:proof$|\{(?:[^{}]* )?(?:#(?:${THEOREM_PREFIXES})[-:]|\.(?:${CLASSES})[ }]))`),
  },
  extends: [containers, crossReferences],
  line: convertOpening,
  inline: [
    {
      pattern: new RegExp(String.raw`\[-?@${ID}(?:[;,] ?-?@${ID})*\](?![([:])|(?<![\w@./\\[-])@${ID}`, 'gu'),
      replace: convertReferences,
    },
    {
      pattern: new RegExp(String.raw`\\@ref\((${ID})\)|\\ref\{(${ID})\}`, 'gu'),
      replace: ({ match: [, markdown, tex = ''], getTitles }) =>
        getTitles().has(markdown ?? tex) ? undefined : formatReference(markdown ?? tex, true),
    },
  ],
}
