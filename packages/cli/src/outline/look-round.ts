/** The last round, in which the model sees its slides. */
import type { RenderedSlides } from './attachments/create-attachments.ts'
import type { CheckedDraft } from './check-answer.ts'
import { getStatus, isPlaceholder, listChangedKeys, numberSlides } from '#compiler/outline'
import { listNewProblems } from './list-repairs.ts'

export interface Scope {
  /** The numbers of the slides that may change. */
  slides: number[]
  /** For the prompt. */
  limit?: string
  check: (checked: CheckedDraft) => string | undefined
}

/** The pictures are of the public version, with the numbers that the audience sees. A placeholder has none. */
export function selectRenderedSlides({ draft, shown, numbers }: CheckedDraft): RenderedSlides {
  const compiled = shown.compiled!
  const entries = numberSlides(draft, shown, compiled.deck).bySection.flatMap((pages, index) => {
    if (isPlaceholder(draft.sections[index]!)) return []
    return pages.flatMap((page, position): [number, number][] => {
      const number = numbers.bySection[index]![position]
      return number && page <= compiled.deck.slides.length ? [[page - 1, number]] : []
    })
  })
  return { compiled, numbers: new Map(entries) }
}

/** After a revision, only what it changed may change again. A slide that the model can't see never does. */
export function createScope(before: CheckedDraft, followsRevision: boolean): Scope {
  const { sections, fields, author } = before.draft
  const listLocked = ({ draft }: CheckedDraft) =>
    draft.sections.filter(section => (followsRevision ? getStatus(section, draft) === 'kept' : isPlaceholder(section)))
  const locked = listLocked(before)
  const slides = sections.flatMap((section, index) =>
    locked.includes(section) ? [] : before.numbers.bySection[index]!,
  )
  const limit = `Change only these slides: ${slides.join(', ')}. Keep the others in their order, with their drawings`

  function check(after: CheckedDraft): string | undefined {
    if (after.isWhole) return 'it names no slide. Keep, drop or replace each one'

    const kept = listLocked(after).filter(section => locked.some(({ origin }) => origin === section.origin))
    if (locked.some(({ origin }, index) => origin !== kept[index]?.origin)) return `it changes too much. ${limit}`
    if (!followsRevision) return undefined

    const allowedKeys = listChangedKeys(author!.fields, fields)
    const key = listChangedKeys(fields, after.draft.fields).find(key => !allowedKeys.includes(key))
    if (key) return `it changes ${key} in the front matter`
    return after.numbers.total > before.numbers.total ? `it adds a slide. ${limit}` : undefined
  }

  return { slides, check, limit: locked.length > 0 ? `${limit}${followsRevision ? ', and add none' : ''}.` : undefined }
}

/** Problems are counted by kind, so that fixing a layout doesn't excuse a wrong number. */
export function addsProblems(after: CheckedDraft, before: CheckedDraft): boolean {
  const count = (checked: CheckedDraft, code?: string) =>
    listNewProblems(checked).filter(problem => problem.code === code).length
  const hasMore = after.shown.problems.some(({ code }) => count(after, code) > count(before, code))

  return hasMore || !after.saved.compiled || after.removals.length > 0
}
