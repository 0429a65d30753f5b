/** Applies `slide: after`, which inserts the user's sections and moves stock ones. */
import type { Article } from '../../model/article.ts'
import type { Reporter } from '../../model/diagnostics.ts'
import type { NamedPart, Part } from './split-into-parts.ts'
import { describeUnknownSection, findSection } from './find-section.ts'
import { findSubtreeEnd, isClosing, listSubtree } from './split-into-parts.ts'

/** A section of the user's, and the added sections that follow it because they have no `after`. */
interface Group {
  sections: NamedPart[]
  after?: { target: NamedPart; line: number }
  state?: 'placing' | 'placed'
}

interface Placement {
  /** In their order so far. */
  parts: NamedPart[]
  groups: Group[]
  /** The last section that was put after each section. */
  followers: Map<NamedPart, NamedPart>
  report: Reporter
}

const MAX_DEPTH = 6

export function reportUnusedPlacements({ directives }: Pick<Part, 'directives'>, own: Article, fix: string): void {
  for (const { after, line } of directives) {
    if (after !== undefined) own.report.warn(line, `slide: after has no effect here. ${fix}`, 'directive-not-applied')
  }
}

function resolveAfter(section: NamedPart, candidates: NamedPart[], report: Reporter): Group['after'] {
  const { after, line = 0 } = section.directives.findLast(({ after }) => after !== undefined) ?? {}
  if (after === undefined) return undefined

  const target = findSection(after, candidates)
  if (!target) report.warn(line, `slide: after: ${describeUnknownSection(after, candidates)}`, 'unknown-section')

  // A stock slide that names itself stays where it is.
  return target && target !== section.stock ? { target, line } : undefined
}

function groupSections(stock: NamedPart[], sections: NamedPart[], own: Article): Group[] {
  const candidates = [...stock, ...sections.filter(section => !section.stock)]
  const groups: Group[] = []

  for (const section of sections) {
    if (section.stock?.id === 'cover') {
      reportUnusedPlacements(section, own, 'Remove it: the cover is always first')
      continue
    }

    const after = resolveAfter(section, candidates, own.report)
    // A section that followed the closing slide would be in the appendix.
    if (!after && section.stock && isClosing(section.stock)) continue

    if (after || section.stock || groups.length === 0) groups.push({ sections: [section], after })
    else groups.at(-1)!.sections.push(section)
  }
  return groups
}

/** Returns the section that a group follows, once that has its own place. Returns undefined if it can't have one. */
function resolveAnchor({ after, sections: [first] }: Group, placement: Placement): NamedPart | undefined {
  if (!after) return undefined

  const { parts, groups, report } = placement
  const { target, line } = after
  const targetGroup = groups.find(({ sections }) => sections.includes(target.changes ?? target))
  if (targetGroup) placeGroup(targetGroup, placement)

  const isInside = first!.stock !== undefined && listSubtree(first!.stock, parts).includes(target)
  if (isInside || targetGroup?.state === 'placing') {
    const problem = `${target.id} ${isInside ? 'is part of' : 'itself follows'} this section`
    report.warn(line, `slide: after has no effect, because ${problem}. Name another slide`, 'directive-not-applied')
    return undefined
  }

  // A section of a hidden chapter has no place of its own any more.
  return parts.find(part => part.isHidden && listSubtree(part, parts).includes(target)) ?? target
}

/** Returns the index after a section, and after all that was put behind it. */
function findIndexAfter(anchor: NamedPart, placement: Placement): number {
  const { parts, followers } = placement
  const follower = followers.get(anchor)
  return follower ? findIndexAfter(follower, placement) : findSubtreeEnd(parts, parts.indexOf(anchor))
}

/** Moves a stock section with its subsections. A chapter stays one, unless it would take in the slides after it. */
function moveSection(section: NamedPart, anchor: NamedPart, placement: Placement): void {
  const { parts, followers } = placement
  const moved = parts.splice(parts.indexOf(section), listSubtree(section, parts).length)
  const index = findIndexAfter(anchor, placement)
  const shift = Math.min(anchor.depth, Math.max(section.depth, parts[index]?.depth ?? 0)) - section.depth

  for (const part of moved) {
    part.depth = Math.min(MAX_DEPTH, part.depth + shift)
    part.isMoved = true
  }
  parts.splice(index, 0, ...moved)
  followers.set(anchor, section)
}

/** Returns where a group's added sections go, and the level of its first section. */
function findStart(first: NamedPart, anchor: NamedPart | undefined, placement: Placement): [number, number] {
  const { parts } = placement
  if (first.stock) return [findSubtreeEnd(parts, parts.indexOf(first.stock)), first.stock.depth]
  if (anchor) return [findIndexAfter(anchor, placement), anchor.depth]

  const closing = parts.findIndex(isClosing)
  return closing < 0 ? [parts.length, parts[0]!.depth] : [closing, parts[closing]!.depth]
}

function placeGroup(group: Group, placement: Placement): void {
  if (group.state) return
  group.state = 'placing'

  const first = group.sections[0]!
  const anchor = resolveAnchor(group, placement)
  if (anchor && first.stock) moveSection(first.stock, anchor, placement)

  const [index, depth] = findStart(first, anchor, placement)
  const added = group.sections.filter(section => !section.stock)
  const leader = first.stock ?? anchor
  let topDepth = first.depth
  for (const section of added) {
    topDepth = Math.min(topDepth, section.depth)
    if (leader && section.depth === topDepth) placement.followers.set(leader, section)
    section.depth = Math.min(MAX_DEPTH, depth + section.depth - topDepth)
  }

  placement.parts.splice(index, 0, ...added)
  group.state = 'placed'
}

/**
 * Returns the stock sections and the added ones in their final order. An added section follows the one that it names,
 * or else the previous one in its file, or goes before the closing slide.
 */
export function placeSections(stock: NamedPart[], sections: NamedPart[], own: Article): NamedPart[] {
  const groups = groupSections(stock, sections, own)
  const placement: Placement = { parts: [...stock], groups, followers: new Map(), report: own.report }

  for (const group of groups) placeGroup(group, placement)
  return placement.parts
}
