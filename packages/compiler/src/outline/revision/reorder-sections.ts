import type { DraftSection, SlideNumbers } from './draft.ts'
import type { Edit } from './parse-edits.ts'
import { removeHtmlComments } from '../../model/html-comments.ts'
import { listRemarks } from '../answer/remarks.ts'
import { isDivider } from './number-slides.ts'

/** A section of the new order, and its index in the old one. */
interface Placement {
  section: DraftSection
  index?: number
}

const RE_COVER_COMMENT = /<!--\s*adds:.*?-->/gs
const RE_RULE = /^-{3,}$/gm

function checkEdit({ action, number, text }: Edit, { bySection, total }: SlideNumbers): string | undefined {
  if (number === undefined) return undefined
  if (number < 1 || number > total) return `there is no slide ${number}`

  const owner = bySection.find(numbers => numbers.includes(number))?.[0]
  if (action !== 'keep' && owner !== number)
    return owner ? `slide ${number} is part of slide ${owner}` : `Podium adds slide ${number} itself, so leave it out`
  if (number === 1) return action === 'drop' ? "the cover can't be dropped" : undefined
  if (action === 'replace')
    return text.startsWith('#') ? undefined : `replace ${number} needs the whole slide below it, with its heading`
  return removeHtmlComments(text).replace(RE_RULE, '').trim()
    ? `${action} ${number} has text below it. To change the slide, replace it`
    : undefined
}

/** Lists why edits can't be applied. Each slide must be named exactly once. */
export function checkEdits(edits: Edit[], numbers: SlideNumbers): string[] {
  const counts = numbers.bySection.flatMap(([first]) => {
    const count = edits.filter(({ number }) => number === first).length
    if (first === undefined || count === 1) return []
    if (count > 1) return `slide ${first} is named ${count} times`
    return first === 1 ? [] : `slide ${first} is missing. Keep, drop or replace it`
  })
  return [...edits.flatMap(edit => checkEdit(edit, numbers) ?? []), ...counts]
}

/** A model may print an unchanged slide, such as a divider, instead of its `keep` or beside it. */
export function resolveCopies(edits: Edit[], sections: DraftSection[], { bySection }: SlideNumbers): Edit[] {
  return edits.flatMap((edit, position): Edit[] => {
    const index = sections.findIndex(({ publicText }) => publicText === edit.text)
    const number = edit.action === 'add' && index > 0 ? bySection[index]![0] : undefined
    if (number === undefined) return [edit]

    const marker = edits.findIndex(other => other.number === number)
    if (marker < 0) return [{ action: 'keep', number, text: '' }]
    return Math.abs(marker - position) === 1 && edits[marker]!.action === 'keep' ? [] : [edit]
  })
}

/** A remark about a kept or a dropped slide goes above the first heading, because that slide can't change. */
function updateCover(cover: DraftSection, [preamble, ...edits]: Edit[]): DraftSection {
  const replacement = edits.find(({ action, number }) => action === 'replace' && number === 1)
  const text = replacement?.text ?? cover.publicText
  const loose = [preamble!, ...edits.filter(({ action }) => action === 'keep' || action === 'drop')]
  const remarks = loose.flatMap(edit => listRemarks(edit.text).map(({ source }) => source))
  const comments = [...(preamble!.text.match(RE_COVER_COMMENT) ?? []), ...remarks]

  const appended = [...(cover.appended ?? []), ...comments].filter(comment => !text.includes(comment))
  return { ...cover, publicText: cover.origin?.isPlaceholder ? '' : text, appended: [...new Set(appended)] }
}

/** A `#` heading that only labels slides has no number, so its text identifies it. */
function placeEdits(edits: Edit[], sections: DraftSection[], { bySection }: SlideNumbers): Placement[] {
  const labels = new Set(sections.filter(({ publicText }, index) => publicText && bySection[index]!.length === 0))
  const getHeading = (text: string) => text.split('\n')[0]!.trim()

  return edits.flatMap(({ action, number, text }): Placement[] => {
    const label = [...labels].find(({ publicText }) => action === 'add' && getHeading(publicText) === getHeading(text))
    if (label) labels.delete(label)
    else if (action === 'add') return [{ section: { publicText: text } }]

    const index = label ? sections.indexOf(label) : bySection.findIndex(([first]) => first === number)
    if (index <= 0 || action === 'drop') return []

    const section = sections[index]!
    const isUnchanged = action === 'keep' || (label && text === getHeading(text))
    return [{ index, section: isUnchanged ? section : { origin: section.origin, publicText: text } }]
  })
}

/** An answer that has no `#` heading keeps each label above the first of its slides. */
function restoreLabels(placements: Placement[], sections: DraftSection[], { bySection }: SlideNumbers): void {
  for (const [index, section] of sections.entries()) {
    if (!isDivider(section.publicText) || bySection[index]!.length > 0) continue

    const next = sections.findIndex(({ publicText }, other) => other > index && isDivider(publicText))
    const position = placements.findIndex(({ index: other = 0 }) => other > index && (next < 0 || other < next))
    if (position >= 0) placements.splice(position, 0, { section, index })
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

  if (!edits.some(({ action, text }) => action === 'add' && isDivider(text)))
    restoreLabels(placements, sections, numbers)
  restorePrivateSections(placements, sections)

  return placements.map(({ section }) => section)
}
