import type { DraftSection, SlideNumbers } from './draft.ts'
import type { Edit } from './parse-edits.ts'
import { listRemarks } from '../answer/remarks.ts'
import { isDivider } from './number-slides.ts'
import { getHeading } from './parse-edits.ts'
import { withScript } from './section-scripts.ts'

/** A section of the new order, and its index in the old one. */
interface Placement {
  section: DraftSection
  index?: number
}

const RE_COVER_COMMENT = /<!--\s*(?:adds:|slide: credit ).*?-->/gs

/** A remark about a kept or a dropped slide goes above the first heading, because that slide can't change. */
function updateCover(cover: DraftSection, [preamble, ...edits]: Edit[]): DraftSection {
  const replacement = edits.find(({ action, number }) => action === 'replace' && number === 1)
  const text = replacement?.text ?? cover.publicText
  const loose = [preamble!, ...edits.filter(({ action }) => action === 'keep' || action === 'drop')]
  const remarks = loose.flatMap(edit => listRemarks(edit.text).map(({ source }) => source))
  const comments = [...(preamble!.text.match(RE_COVER_COMMENT) ?? []), ...remarks]

  const appended = [...(cover.appended ?? []), ...comments].filter(comment => !text.includes(comment))
  const script = edits.find(({ number }) => number === 1)?.script ?? preamble!.script
  return withScript({ ...cover, publicText: text, appended: [...new Set(appended)] }, script)
}

/** A `#` heading that only labels slides has no number, so its text identifies it. */
function placeEdits(edits: Edit[], sections: DraftSection[], { bySection }: SlideNumbers): Placement[] {
  const labels = new Set(sections.filter(({ publicText }, index) => publicText && bySection[index]!.length === 0))

  return edits.flatMap(({ action, number, text, script, hasRemoval }): Placement[] => {
    const label = [...labels].find(({ publicText }) => action === 'add' && getHeading(publicText) === getHeading(text))
    if (label) labels.delete(label)
    else if (action === 'add') return [{ section: withScript({ id: Symbol('section'), publicText: text }, script) }]

    const index = label ? sections.indexOf(label) : bySection.findIndex(([first]) => first === number)
    if (index <= 0 || action === 'drop') return []

    const section = sections[index]!
    const isUnchanged = action === 'keep' || (label && text === getHeading(text))
    return [
      { index, section: withScript(isUnchanged ? section : { ...section, publicText: text, hasRemoval }, script) },
    ]
  })
}

/** An answer that repeats no label keeps each above the first of its slides, unless it has a new one there. */
function restoreLabels(placements: Placement[], sections: DraftSection[], { bySection }: SlideNumbers): void {
  const isLabel = (index: number) => isDivider(sections[index]!.publicText) && bySection[index]!.length === 0
  if (placements.some(({ index }) => index && isLabel(index))) return

  for (const index of [...sections.keys()].filter(isLabel)) {
    const next = sections.findIndex(({ publicText }, other) => other > index && isDivider(publicText))
    const position = placements.findIndex(({ index: other = 0 }) => other > index && (next < 0 || other < next))
    if (position < 0) continue

    const above = placements.slice(0, position)
    const added = above.slice(above.findLastIndex(placement => placement.index !== undefined) + 1)
    if (!added.some(({ section }) => isDivider(section.publicText)))
      placements.splice(position, 0, { section: sections[index]!, index })
  }
}

/** A hidden slide, and what is left of a dropped one, follow the section that they followed before. */
function restorePrivateSections(placements: Placement[], sections: DraftSection[]): void {
  let position = 0
  for (const [index, section] of sections.entries()) {
    const placed = placements.findIndex(placement => placement.index === index)
    const { origin, publicText } = section
    if (placed >= 0) position = placed
    if (placed >= 0 || !origin) continue

    // A hidden `#` section would also hide the slides up to the next one.
    const hidesNextSlides = !origin.publicText && isDivider(origin.text)
    const endsPart = (next?: Placement) => !next || isDivider(next.section.publicText)
    if (hidesNextSlides) while (!endsPart(placements[position + 1])) position++

    const remains = publicText ? { origin, publicText: '', isDropped: true } : section
    placements.splice(++position, 0, { section: remains, index })
  }
}

/** Applies edits that `checkEdits` has accepted. */
export function reorderSections(sections: DraftSection[], edits: Edit[], numbers: SlideNumbers): DraftSection[] {
  const cover = { section: updateCover(sections[0]!, edits), index: 0 }
  const placements = [cover, ...placeEdits(edits.slice(1), sections, numbers)]

  restoreLabels(placements, sections, numbers)
  restorePrivateSections(placements, sections)

  return placements.map(({ section }) => section)
}
