import type { TagArguments } from './tag-arguments.ts'
import { parseTagArguments } from './tag-arguments.ts'

/** A template tag of Hugo, Zola, Jekyll or a similar generator. */
export interface TemplateTag {
  name: string
  args: TagArguments
  /** Offsets in the text. */
  start: number
  end: number
  /** The matching closing tag, if any. */
  closing?: ClosingTag
  /** Whether the tag is alone on its line. */
  isAlone: boolean
}

export interface ClosingTag {
  start: number
  end: number
}

/** Matches a comment, `{{< shortcode >}}`, `{% liquid %}` or `{{ value }}`, each with a bounded length. */
export const RE_TEMPLATE_TAG: RegExp =
  /\{\{\/\*[\s\S]{0,4000}?\*\/\}\}|\{\{[<%]([\s\S]{0,4000}?)[>%]\}\}|\{%([\s\S]{0,4000}?)%\}|\{\{(?![<%])((?:[^{}\n]|\n(?![ \t]*\n)){0,2000})\}\}/g
const RE_CLOSING = /\{\{[<%]-?\s*\/\s*([\w.][\w./-]*)\s*-?[>%]\}\}|\{%-?\s*end_?([\w.-]*)\s*-?%\}/g

/** Creates a lookup for the next closing tag after an offset: one with the same name, or a generic one. */
export function createClosingTagLookup(text: string): (name: string, after: number) => ClosingTag | undefined {
  const closingsByName = new Map<string, ClosingTag[]>()
  for (const {
    0: { length },
    1: short,
    2: liquid,
    index,
  } of text.matchAll(RE_CLOSING)) {
    const name = short ?? liquid ?? ''
    if (!closingsByName.has(name)) closingsByName.set(name, [])
    closingsByName.get(name)!.push({ start: index, end: index + length })
  }
  const findNext = (name: string, after: number): ClosingTag | undefined => {
    const all = closingsByName.get(name) ?? []
    let low = 0
    for (let high = all.length; low < high;) {
      const middle = (low + high) >> 1
      if (all[middle]!.start < after) low = middle + 1
      else high = middle
    }
    return all[low]
  }
  return (name, after) => {
    // `{% end %}` closes any Liquid-style tag. Hugo's closing tags always have a name.
    const isShort = /[<%]\}\}$/.test(text.slice(after - 3, after))
    const [named, any] = [findNext(name, after), isShort ? undefined : findNext('', after)]
    return named && any ? (named.start < any.start ? named : any) : (named ?? any)
  }
}

/** Whether a range has its lines to itself. */
export function isAloneOnLine(text: string, start: number, end: number): boolean {
  return (
    text.slice(text.lastIndexOf('\n', start - 1) + 1, start).trim() === '' &&
    /^[ \t]*(?:\n|$)/.test(text.slice(end, end + 200))
  )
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
