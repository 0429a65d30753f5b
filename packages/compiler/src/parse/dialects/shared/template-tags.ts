import type { Span } from '../../scanner/spans.ts'
import type { WrittenTag } from './collected-content.ts'
import type { TagArguments } from './tag-arguments.ts'
import { findPartitionPoint } from '../../../text/partition-point.ts'
import { parseTagArguments } from './tag-arguments.ts'

/** A template tag of Hugo, Zola, Jekyll or a similar generator. */
export interface TemplateTag extends WrittenTag {
  name: string
  args: TagArguments
  /** Whether the tag is alone on its line. */
  isAlone: boolean
  /** Whether it is in a link's destination or an attribute. */
  isInUrl?: boolean
  /** The start of the text after it, if it has a closing tag. */
  content?: string
}

/** Matches a comment, `{{< shortcode >}}`, `{% liquid %}` or `{{ value }}`, each with a bounded length. */
export const RE_TEMPLATE_TAG: RegExp =
  /\{\{\/\*[\s\S]{0,4000}?\*\/\}\}|\{\{[<%]([\s\S]{0,4000}?)[>%]\}\}|\{%([\s\S]{0,4000}?)%\}|\{\{(?![<%])((?:[^{}\n]|\n(?![ \t]*\n)){0,2000})\}\}/g
const RE_CLOSING = /\{\{[<%]-?\s*\/\s*([\w.][\w./-]*)\s*-?[>%]\}\}|\{%-?\s*end_?([\w.-]*)\s*-?%\}/g

/** Creates a lookup for the next closing tag after an offset: one with the same name, or a generic one. */
export function createClosingTagLookup(text: string): (name: string, after: number) => Span | undefined {
  const closingsByName = new Map<string, Span[]>()
  for (const { 0: tag, 1: short, 2: liquid, index } of text.matchAll(RE_CLOSING)) {
    const name = short ?? liquid ?? ''
    if (!closingsByName.has(name)) closingsByName.set(name, [])
    closingsByName.get(name)!.push({ start: index, end: index + tag.length })
  }
  const findNext = (name: string, after: number): Span | undefined => {
    const all = closingsByName.get(name) ?? []
    return all[findPartitionPoint(all, ({ start }) => start < after)]
  }
  return (name, after) => {
    // `{% end %}` closes any Liquid-style tag. Hugo's closing tags always have a name.
    const isShort = /[<%]\}\}$/.test(text.slice(after - 3, after))
    const [named, any] = [findNext(name, after), isShort ? undefined : findNext('', after)]
    return named && any ? (named.start < any.start ? named : any) : (named ?? any)
  }
}

/** Parses a tag's arguments, ignoring enclosing parentheses and a self-closing slash. */
export function parseInnerArguments(inner: string): TagArguments {
  return parseTagArguments(
    inner
      .trim()
      .replace(/^\(/, '')
      .replace(/\/$|\)$/, ''),
  )
}
