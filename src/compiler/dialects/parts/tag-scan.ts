import type { TagArguments } from './arguments.ts'
import { readArguments } from './arguments.ts'

/** A tag of Hugo, Zola, Jekyll or their kin. */
export interface Tag {
  name: string
  given: TagArguments
  /** Place in the text. */
  start: number
  end: number
  /** What ends what it wraps; none where nothing does. */
  closing?: Closing
  /** Nothing else stands on its line. */
  isAlone: boolean
}

export interface Closing { start: number, end: number }

/** Comment; `{{< short >}}`; `{% liquid %}`; `{{ value }}`. None of them goes on for ever. */
export const RE_TAG: RegExp
  = /\{\{\/\*[\s\S]{0,4000}?\*\/\}\}|\{\{[<%]([\s\S]{0,4000}?)[>%]\}\}|\{%([\s\S]{0,4000}?)%\}|\{\{(?![<%])((?:[^{}\n]|\n(?![ \t]*\n)){0,2000})\}\}/g
const RE_CLOSING = /\{\{[<%]-?\s*\/\s*([\w.][\w./-]*)\s*-?[>%]\}\}|\{%-?\s*end_?([\w.-]*)\s*-?%\}/g

/** Finds what ends the tag of a name, after a place in the text: its own closing tag, or one that ends any. */
export function closingsIn(text: string): (name: string, after: number) => Closing | undefined {
  const places = new Map<string, Closing[]>()
  for (const { 0: { length }, 1: short, 2: liquid, index } of text.matchAll(RE_CLOSING)) {
    const name = short ?? liquid ?? ''
    if (!places.has(name))
      places.set(name, [])
    places.get(name)!.push({ start: index, end: index + length })
  }
  const next = (name: string, after: number): Closing | undefined => {
    const all = places.get(name) ?? []
    let low = 0
    for (let high = all.length; low < high;) {
      const middle = (low + high) >> 1
      if (all[middle]!.start < after)
        low = middle + 1
      else
        high = middle
    }
    return all[low]
  }
  return (name, after) => {
    // `{% end %}` ends any tag of its own kind; Hugo always names what it ends.
    const isShort = /[<%]\}\}$/.test(text.slice(after - 3, after))
    const [own, any] = [next(name, after), isShort ? undefined : next('', after)]
    return own && any ? (own.start < any.start ? own : any) : own ?? any
  }
}

/** Whether nothing else stands on the lines of a part of a text. */
export function isAlone(text: string, start: number, end: number): boolean {
  return text.slice(text.lastIndexOf('\n', start - 1) + 1, start).trim() === ''
    && /^[ \t]*(?:\n|$)/.test(text.slice(end, end + 200))
}

/** Reads what a tag is given, less the signs with which it begins and ends. */
export function argumentsOf(inner: string): TagArguments {
  return readArguments(inner.trim().replace(/^\(/, '').replace(/\/$|\)$/, ''))
}
