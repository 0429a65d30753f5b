import type { Draft, DraftSection, FormattedDraft, SlideNumbers } from './draft.ts'
import { formatOutlineFrontmatter } from '../create-starter.ts'
import { formatComment, isKept, joinBlocks, splitLines } from './draft.ts'
import { SCRIPT_FLAG, toYamlValue, updateFrontmatter } from './frontmatter-fields.ts'
import { formatSavedScript, insertComment, insertScript, replaceScript } from './section-scripts.ts'
import { isShared, needsNewBlock, restorePrivateParts } from './shared-drawings.ts'

/** A part of the file. `position` is its place in the author's file, if it is unchanged. */
interface Part {
  text: string
  position?: number
}

const RE_LINE_ENDING = /\r\n?|\n/g

export function formatDrawing(name: string, source: string): string {
  return `\`\`\`svg [${name}]\n${source}\n\`\`\``
}

function formatDrawings(drawings: Iterable<[string, string]>): string {
  return joinBlocks(Array.from(drawings, ([name, source]) => formatDrawing(name, source)))
}

function createPart(text: string, lineEnding: string): Part {
  return { text: text && `${text}\n`.replace(RE_LINE_ENDING, lineEnding) }
}

/** Puts a blank line between two parts, unless they were neighbours before. */
function joinParts(parts: Part[], lineEnding: string): FormattedDraft {
  const lines: string[] = []
  const starts: number[] = []
  let needsGap = false

  for (const [index, { text, position }] of parts.entries()) {
    const added = splitLines(text)
    needsGap ||= index > 0 && (position === undefined || parts[index - 1]!.position !== position - 1)
    if (needsGap && text) {
      if (!/[\r\n]$/.test(lines.at(-1)!)) lines[lines.length - 1] += lineEnding
      if (lines.at(-1)!.trim() && added[0]!.trim()) lines.push(lineEnding)
      needsGap = false
    }
    starts.push(lines.length + 1)
    for (const line of added) lines.push(line)
  }
  return { text: lines.join(''), starts: starts.slice(1) }
}

function addScriptFlag({ fields, sections }: Draft): Draft['fields'] {
  return sections.some(({ script }) => script) ? new Map([...fields, SCRIPT_FLAG]) : fields
}

/** `labels` has a line to put above each section. */
export function formatPublicDraft(draft: Draft, labels: string[] = []): FormattedDraft {
  const { source, sections, drawings } = draft
  const fields = addScriptFlag(draft)
  const values = Object.fromEntries([...fields].map(([key, value]) => [key, toYamlValue(key, value)]))
  const frontmatter = formatOutlineFrontmatter({ source, minutes: undefined, lang: undefined }, values)
  const slides = sections.map(({ publicText, script, appended = [] }, index) =>
    joinBlocks([(labels[index] ?? '') + insertScript(publicText, script), ...appended]),
  )
  const texts = [frontmatter, ...slides, formatDrawings(drawings)]

  return joinParts(
    texts.map(text => createPart(text, '\n')),
    '\n',
  )
}

/** Formats the public version with a comment above each slide, which has its number. */
export function formatNumberedDraft(draft: Draft, { bySection }: SlideNumbers): string {
  const labels = draft.sections.map(({ publicText, script }, index) => {
    const [first, ...others] = bySection[index]!
    const range = others.length > 0 ? ` (with ${others.join(', ')})` : ''
    return (publicText || script) && first ? `<!-- slide ${first}${range} -->\n` : ''
  })
  return formatPublicDraft(draft, labels).text
}

/** Replaces the code blocks of changed drawings, and optionally removes those that nothing uses any more. */
function updateBlocks(text: string, draft: Draft, lineEnding: string, removesUnused: boolean): string {
  const { author, drawings } = draft
  let updated = text
  for (const [name, { source, block, hasPrivateParts }] of author!.drawings) {
    const current = drawings.get(name)
    const isRemovable = removesUnused && !hasPrivateParts && !author!.isReserved(name)
    const start = block ? updated.lastIndexOf(block) : -1
    if (!block || start < 0 || current === source || (current === undefined && !isRemovable)) continue

    const merged = current && restorePrivateParts(name, draft)
    const earlier = hasPrivateParts && !merged ? formatComment('Earlier version', block) : ''
    const replacement = current ? joinBlocks([earlier, formatDrawing(name, merged ?? current)]) : ''
    const before = updated.slice(0, start)
    updated =
      (current ? before : before.trimEnd()) +
      replacement.replace(RE_LINE_ENDING, lineEnding) +
      updated.slice(start + block.length)
  }
  return updated
}

function formatSection(section: DraftSection, draft: Draft, lineEnding: string): Part {
  const { origin, publicText, isDropped, appended = [] } = section
  if (origin && isKept(section)) {
    const text = updateBlocks(replaceScript(section, lineEnding), draft, lineEnding, false)
    if (appended.length > 0) return createPart(joinBlocks([text.trimEnd(), ...appended]), lineEnding)
    return { text, position: draft.author!.sections.indexOf(origin) }
  }

  const remains = (isDropped ? origin?.textIfDropped : origin?.textIfReplaced) ?? ''
  const updated = updateBlocks(remains.replace(RE_LINE_ENDING, lineEnding), draft, lineEnding, true)
  const slide = insertComment(publicText, formatSavedScript(section))
  return createPart(joinBlocks([slide, ...appended, updated.trim()]), lineEnding)
}

/** A drawing that was a file goes into the outline once it changes. */
function listAddedDrawings(draft: Draft): [string, string][] {
  return [...draft.drawings]
    .filter(([name]) => !draft.author!.drawings.get(name)?.block && needsNewBlock(name, draft))
    .map(([name, source]) => [name, restorePrivateParts(name, draft) ?? source])
}

/** A block below a hidden slide gives no parts, so a heading ends that slide above the blocks that weren't there before. */
function formatFooter(draft: Draft, lineEnding: string): Part[] {
  const { footer, sections } = draft.author!
  // Without the blocks, a chat's remarks between them would be part of the last slide.
  const hasOnlyBlocks = footer.replace(/^```.+?^```/gms, '').trim() === ''
  const kept = { text: updateBlocks(footer, draft, lineEnding, hasOnlyBlocks), position: sections.length }
  const added = createPart(formatDrawings(listAddedDrawings(draft)), lineEnding)

  const last = draft.sections.findLast(({ isDropped }) => !isDropped)!
  const hasParts = [...draft.drawings.keys()].some(name => isShared(name, draft.drawings))
  if (last.publicText !== '' || !hasParts) return [kept, added]

  const heading = createPart('# Drawings', lineEnding)
  if (last.origin !== sections.at(-1) && kept.text.includes('```')) return [heading, kept, added]
  return added.text ? [kept, heading, added] : [kept]
}

/** Formats the version to save, which has the author's private parts. */
export function formatDraft(draft: Draft): FormattedDraft {
  const { author, sections } = draft
  if (!author) return formatPublicDraft(draft)

  const fields = author.hasScriptFlag ? draft.fields : addScriptFlag(draft)
  const lineEnding = author.header.match(RE_LINE_ENDING)![0]
  const { text, starts } = joinParts(
    [
      { text: updateFrontmatter(author.header, author.fields, fields, lineEnding), position: -1 },
      ...sections.map(section => formatSection(section, draft, lineEnding)),
      ...formatFooter(draft, lineEnding),
    ],
    lineEnding,
  )
  return { text, starts: starts.slice(0, sections.length + 1) }
}
