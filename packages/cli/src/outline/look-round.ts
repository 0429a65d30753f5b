/** What the model sees in a picture round, and what it may change. */
import type { Draft, DraftSection, Rejection } from '#compiler/outline'
import type { RenderedSlides } from './attachments/create-attachments.ts'
import type { CheckedDraft } from './check-answer.ts'
import {
  countScriptWords,
  DEFAULT_MINUTES,
  findVersion,
  getScriptWordTarget,
  getStatus,
  isPlaceholder,
  isUnchangedIn,
  listChangedKeys,
  numberSlides,
} from '#compiler/outline'
import { listNewProblems } from './list-repairs.ts'

export interface Scope {
  /** For the prompt. */
  limit?: string
  check: (checked: CheckedDraft) => Rejection | undefined
}

export interface ScriptShortfall {
  words: number
  target: number
}

const MIN_SHARE_OF_WORDS = 0.9
/** They change every slide. */
const THEME_KEYS = ['theme', 'color', 'colour']

/** The pictures are of the public version, with the numbers that the audience sees. A placeholder has none. */
export function selectRenderedSlides({ draft, shown, numbers }: CheckedDraft, selected?: number[]): RenderedSlides {
  const compiled = shown.compiled!
  const entries = numberSlides(draft, shown, compiled.deck).bySection.flatMap((pages, index) => {
    if (isPlaceholder(draft.sections[index]!) || selected?.includes(index) === false) return []
    return pages.flatMap((page, position): [number, number][] => {
      const number = numbers.bySection[index]![position]
      return number && page <= compiled.deck.slides.length ? [[page - 1, number]] : []
    })
  })
  return { compiled, numbers: new Map(entries) }
}

/** Lists the indexes of the sections to look at. After a revision, those are the ones that it changed. */
export function listReviewedSections({ draft, numbers }: CheckedDraft, followsRevision: boolean): number[] {
  return draft.sections.flatMap((section, index) => {
    const isLocked = followsRevision ? getStatus(section, draft) === 'kept' : isPlaceholder(section)
    return isLocked || numbers.bySection[index]!.length === 0 ? [] : index
  })
}

/** Whether the audience sees something else than in an earlier draft. */
export function looksDifferent(index: number, draft: Draft, earlier: Draft): boolean {
  const keys = listChangedKeys(earlier.fields, draft.fields).filter(key => !key.startsWith('minutes'))
  const hasNewFields = keys.some(key => index === 0 || THEME_KEYS.includes(key))
  return hasNewFields || !isUnchangedIn(draft.sections[index]!, draft, earlier)
}

/** Goes by `minutes:`, which a request may have changed. In a revision, the script's length is the author's choice. */
export function findScriptShortfall({ draft, shown }: CheckedDraft): ScriptShortfall | undefined {
  if (draft.author) return undefined

  const words = shown.compiled!.deck.slides.reduce((sum, slide) => sum + countScriptWords(slide), 0)
  const target = getScriptWordTarget(Number(draft.fields.get('minutes') ?? DEFAULT_MINUTES))
  return words < target * MIN_SHARE_OF_WORDS ? { words, target } : undefined
}

/** What a revision leaves out is the author's choice. */
export function listUncoveredPassages({ draft, shown }: CheckedDraft): string[] {
  if (draft.author) return []

  const notices = shown.compiled!.deck.notices.filter(({ code }) => code === 'passage-not-covered')
  return notices.map(({ message }) => message)
}

/**
 * Only the `open` sections may change, and the scripts of `openScripts`. So may the labels, unless they are the
 * author's after a revision.
 */
export function createScope(
  before: CheckedDraft,
  { open, openScripts }: Record<'open' | 'openScripts', number[]>,
  followsRevision: boolean,
): Scope {
  const { draft, numbers } = before
  const locked = draft.sections.filter((section, index) =>
    numbers.bySection[index]!.length > 0
      ? !open.includes(index)
      : followsRevision && getStatus(section, draft) === 'kept',
  )
  const slides = numbers.bySection.filter((_, index) => open.includes(index)).flat()
  const limit = `Change only these slides: ${slides.join(', ')}. Keep the others in their order, with their drawings, and with their scripts unless you are asked to change those`

  function keepsLockedSections(after: CheckedDraft): boolean {
    const positions = locked.map(section => after.draft.sections.indexOf(findVersion(section, after.draft)!))
    const isInOrder = positions.every((position, index) => position > (positions[index - 1] ?? -1))
    const keepsScript = (section: DraftSection) =>
      openScripts.includes(draft.sections.indexOf(section)) ||
      findVersion(section, after.draft)!.script === section.script
    // A correction to a shared part changes each slide that uses it.
    const keepsContent = (section: DraftSection) =>
      isUnchangedIn(section, draft, after.draft, { ignoresParts: !followsRevision })
    return isInOrder && locked.every(section => keepsContent(section) && keepsScript(section))
  }

  function findExcess(after: CheckedDraft): string | undefined {
    if (after.isWhole) return 'it names no slide. Keep, drop or replace each one'
    if (!keepsLockedSections(after)) return `it changes too much. ${limit}`
    if (!followsRevision) return undefined

    const allowedKeys = listChangedKeys(draft.author!.fields, draft.fields)
    const key = listChangedKeys(draft.fields, after.draft.fields).find(key => !allowedKeys.includes(key))
    if (key) return `it changes ${key} in the front matter`
    return after.numbers.total > numbers.total ? `it adds a slide. ${limit}` : undefined
  }

  return {
    limit: locked.length > 0 ? `${limit}${followsRevision ? ', and add none' : '. You may add slides'}.` : undefined,
    check(after) {
      const reason = findExcess(after)
      return reason
        ? { reasons: [reason], summary: 'it changes more than the slides that it was to correct' }
        : undefined
    },
  }
}

/** Problems are counted by kind, so that a wrong number gets a repair even if a layout got better. */
export function addsProblems(after: CheckedDraft, before: CheckedDraft): boolean {
  const count = (checked: CheckedDraft, code?: string) =>
    listNewProblems(checked).filter(problem => problem.code === code).length
  const hasMore = after.shown.problems.some(({ code }) => count(after, code) > count(before, code))

  return hasMore || !after.saved.compiled || after.removals.length > 0
}
