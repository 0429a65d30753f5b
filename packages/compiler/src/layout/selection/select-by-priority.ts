/** How `--minutes` shortens a deck whose config ranks its slides with `priority`. */
import type { CompileOptions } from '../../model/compile-options.ts'
import type { Slide } from '../../model/slide.ts'
import { getRole, isEnding } from '../layouts/registry.ts'
import { resolveSlideConfig } from '../slides/single-slide-directives.ts'
import { completeSelection, includeNeeds, isFromSection } from './complete-selection.ts'
import { isPinned } from './order-drops.ts'

/** The slides of one section, which are kept or dropped together. */
interface RankedSection {
  slides: Slide[]
  /** Undefined if the section must stay. */
  priority?: number
}

const LOWEST_PRIORITY = Number.MAX_SAFE_INTEGER

export function hasPriorities({ deckConfig }: CompileOptions): boolean {
  return Object.values(deckConfig?.slides ?? {}).some(({ priority }) => priority !== undefined)
}

/** Whether `completeSelection` decides about a slide. */
function isAutomatic(slide: Slide, next: Slide | undefined): boolean {
  const role = getRole(slide)
  if (role !== 'divider') return role === 'cover' || role === 'ending'

  const hasSubsections = next !== undefined && next.section.length > slide.section.length
  return hasSubsections && slide.body.length === 0 && !slide.config.isOwn && !isPinned(slide)
}

function getPriority(slides: Slide[], { base }: CompileOptions): number | undefined {
  const configs = slides.map(resolveSlideConfig)
  if (configs.some(({ short, isOwn }) => short || isOwn)) return undefined

  // A base article's slide is optional even without a rank, as when it was moved out of the appendix. A merged one may
  // have the author's own text.
  const isInherited = base !== undefined && slides.every(({ mergedIds }) => !mergedIds)
  const ranked = configs.find(({ priority }) => priority !== undefined)
  return ranked?.priority ?? (isInherited ? LOWEST_PRIORITY : undefined)
}

function rankSections(talk: Slide[], options: CompileOptions): RankedSection[] {
  const content = talk.filter((slide, index) => !isAutomatic(slide, talk[index + 1]))
  const ids = new Set(content.map(({ id }) => id.split('/')[0]!))

  return Array.from(ids, id => {
    const slides = content.filter(slide => isFromSection(slide, id))
    return { slides, priority: getPriority(slides, options) }
  })
}

/** A section that builds on a hidden one may refer to it, so it comes after all others. */
function orderOptionalSections(sections: RankedSection[], deck: Slide[]): RankedSection[] {
  const optional = sections.filter(({ priority }) => priority !== undefined)
  const optionalSlides = optional.flatMap(({ slides }) => slides)

  function lacksNeed({ slides }: RankedSection): boolean {
    const needs = [...includeNeeds(slides, optionalSlides)].flatMap(({ config }) => config.needs ?? [])
    return needs.some(id => !deck.some(slide => isFromSection(slide, id)))
  }

  const ranked = optional.toSorted((a, b) => a.priority! - b.priority!)
  return [...ranked.filter(section => !lacksNeed(section)), ...ranked.filter(lacksNeed)]
}

/**
 * Starts from the sections that must stay, and adds each other one that still fits, with those that it needs. The
 * appendix takes no time, so it stays.
 */
export function selectByPriority(deck: Slide[], options: CompileOptions, fits: (slides: Slide[]) => boolean): Slide[] {
  const talk = deck.slice(0, deck.findIndex(isEnding) + 1 || undefined)
  const sections = rankSections(talk, options)
  const complete = (chosen: Slide[]) => [...completeSelection(chosen, talk), ...deck.slice(talk.length)]

  const chosen = sections.flatMap(({ slides, priority }) => (priority === undefined ? slides : []))
  for (const { slides } of orderOptionalSections(sections, deck)) {
    if (fits(complete([...chosen, ...slides]))) chosen.push(...slides)
  }

  return complete(chosen)
}
