import type { FunctionalComponent } from 'vue'
import { h } from 'vue'

/** A longer name may wrap, and can make a scene's caption need smaller type. In characters. */
const MAX_NAME_LENGTH = 25
const LINE_LENGTH = 70
const TWO_LINES_LENGTH = 130

const RE_NAME = /[^\s-]+(?:-[^\s-]+)+/g
/** Names such as `node-2`, and a sentence's article with its next word. */
const RE_UNBROKEN = /((?<=\. )(?:The|Les?|La) [^\s-]+(?:-[^\s-]+)*|[^\s-]+(?:-[^\s-]+)+)/
const RE_SENTENCE_END = /(?<=\.) (?=\S)/g
const RE_CAPITAL = /[A-Z]/g
const RE_OTHER_ALPHABET = /(?!\p{Script=Latin})\p{L}/u

/** A capital is about a third wider than the average letter, and other alphabets can be much wider. */
function fitsLine(text: string): boolean {
  const capitals = text.match(RE_CAPITAL)?.length ?? 0
  return !RE_OTHER_ALPHABET.test(text) && text.length + capitals / 3 <= LINE_LENGTH
}

/** Splits between two sentences, if each part fits one line of a scene's caption. */
function splitLines(text: string): string[] {
  const splits = Array.from(text.matchAll(RE_SENTENCE_END), ({ index }) => [
    text.slice(0, index),
    text.slice(index + 1),
  ])
  return splits.find(lines => lines.every(fitsLine)) ?? []
}

function keepTogether(text: string) {
  const parts = text.split(RE_UNBROKEN)
  return parts.map((part, index) => (index % 2 ? h('span', { style: 'white-space: nowrap' }, part) : part))
}

/**
 * Renders a caption with names such as `node-2` kept on one line. Uses spans, because word joiners would break text
 * search.
 */
export const CaptionText: FunctionalComponent<{ text: string }> = ({ text }) => {
  const hasLongName = text.match(RE_NAME)?.some(({ length }) => length > MAX_NAME_LENGTH)
  if (hasLongName) return h('span', { class: { 'long-caption': text.length > TWO_LINES_LENGTH } }, text)

  const [first, last] = text.length > LINE_LENGTH ? splitLines(text) : []
  if (!first || !last) return keepTogether(text)

  const renderLine = (line: string) => h('span', { class: 'caption-line' }, keepTogether(line))
  return [renderLine(first), ' ', renderLine(last)]
}
CaptionText.props = ['text']
