/** Reasoning can have a whole draft, and a slide can be about its markers. Some servers print only the closing one. */
import { RE_EDIT_MARKER } from '../revision/parse-edits.ts'
import { findContentStart, findFrontmatter, RE_CITATION, RE_END_MARKER } from './answer-lines.ts'

const NAME = String.raw`(?:\w+:)?(?:think(?:ing)?|thoughts?|reason(?:ing)?|reflection|scratchpad|analysis)`
const START_MARKERS = [
  String.raw`<${NAME}>|\[${NAME}\]|◁${NAME}▷`,
  String.raw`<\|(?:begin_of|start)_${NAME}\|>`,
  String.raw`(?:<\|start\|>assistant)?<\|channel\|?>${NAME}`,
  String.raw`Thinking\.\.\.$`,
]
const END_MARKERS = [
  String.raw`</${NAME}>|\[/${NAME}\]|◁/${NAME}▷`,
  String.raw`<\|end(?:_of)?_${NAME}\|>`,
  String.raw`<\|channel\|>final<\|message\|>|<channel\|>`,
  String.raw`^\.\.\.done thinking\.`,
]
const RE_START = new RegExp(String.raw`^\s*(?:${START_MARKERS.join('|')})`, 'i')
const RE_END = new RegExp(`(?<!\`)(?:${END_MARKERS.join('|')})`, 'gim')
/** Each one reads the rest of the text again. */
const MAX_END_MARKERS = 50

function listEditMarkers(lines: string[]): string[] {
  return lines.filter(line => RE_EDIT_MARKER.test(line)).map(line => line.replace(/\W/g, ''))
}

/** Whether the text before a closing marker isn't part of the answer: it has nothing of one, or the rest starts again. */
function isReasoning(before: string[], after: string[]): boolean {
  if (findContentStart(after) < 0) return false
  if (findFrontmatter(after) || before.some(line => RE_END_MARKER.test(line))) return true

  const drafted = new Set(listEditMarkers(before))
  if (drafted.size > 0) return listEditMarkers(after).some(marker => drafted.has(marker))

  const isInSentence = before.at(-1)!.trim() !== '' && after[0]!.trim() !== ''
  return !isInSentence && !findFrontmatter(before) && !before.some(line => RE_CITATION.test(line))
}

/** Returns the lines after the reasoning, and none if it never ends. */
export function removeReasoning(text: string): string[] {
  const lines = text.split('\n')
  let isOpen = lines.slice(0, findContentStart(lines)).some(line => RE_START.test(line))
  let start = 0

  for (const { 0: marker, index } of [...text.matchAll(RE_END)].slice(0, MAX_END_MARKERS)) {
    const end = index + marker.length
    if (isOpen || isReasoning(text.slice(start, index).split('\n'), text.slice(end).split('\n'))) start = end
    isOpen = false
  }
  return isOpen ? [] : text.slice(start).split('\n')
}
