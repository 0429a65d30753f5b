/** A model may name only the slides that it changes. */
import type { DraftSection, SlideNumbers } from './draft.ts'
import type { Edit } from './parse-edits.ts'
import { isDivider } from './number-slides.ts'
import { getHeading } from './parse-edits.ts'

/** A named slide, and the new ones below it. */
interface Group {
  number: number
  edits: Edit[]
}

function groupEdits(edits: Edit[]): Group[] {
  const groups: Group[] = [{ number: 0, edits: [] }]
  for (const edit of edits) {
    if (edit.number === undefined) groups.at(-1)!.edits.push(edit)
    else groups.push({ number: edit.number, edits: [edit] })
  }
  return groups
}

/** Whether new slides may be the new versions of the unnamed ones in their place. */
function mayReplace({ edits }: Group, unnamed: number[], headings: Map<number, string>): boolean {
  const added = edits.filter(({ action }) => action === 'add').map(({ text }) => getHeading(text))
  if (added.some(heading => unnamed.some(number => headings.get(number) === heading))) return true
  return unnamed.length > 0 && added.length >= unnamed.length
}

/** Keeps each unnamed slide in its place. It returns the edits as they are if they could mean something else. */
export function keepUnnamedSlides(edits: Edit[], sections: DraftSection[], { bySection }: SlideNumbers): Edit[] {
  const named = new Set(edits.map(({ number }) => number))
  const headings = new Map(bySection.map(([first = 0], index) => [first, getHeading(sections[index]!.publicText)]))
  const unnamed = [...headings.keys()].filter(number => number > 1 && !named.has(number))
  if (unnamed.length === 0) return edits

  // A label that the answer leaves out stays in its place, unless the answer repeats another.
  const labels = new Set(
    sections.flatMap(({ publicText }, index) => (bySection[index]![0] ? [] : getHeading(publicText))),
  )
  const others = edits.slice(1).filter(({ action, text, script }) => action !== 'add' || script || !labels.has(text))
  if (others.some(({ action, text }) => action === 'add' && isDivider(text))) return edits

  const written = groupEdits(others)
  const groups = written.toSorted((a, b) => a.number - b.number)
  const mayMoveSlide = others.some(({ action, script }) => action === 'keep' && script === undefined)
  if (mayMoveSlide && groups.some((group, index) => group !== written[index])) return edits

  const completed = [edits[0]!]
  for (const [index, group] of groups.entries()) {
    const next = groups[index + 1]?.number ?? Infinity
    const gap = unnamed.filter(number => number > group.number && number < next)
    if (mayReplace(group, gap, headings)) return edits

    const kept = gap.map((number): Edit => ({ action: 'keep', number, text: '' }))
    completed.push(...(index === 0 ? [...kept, ...group.edits] : [...group.edits, ...kept]))
  }
  return completed
}
