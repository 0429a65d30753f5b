import type { ReadingPassage, ReadingView } from '#compiler'
import type { PagePicture } from './page-picture.ts'
import type { OfferedExercise, PageContext } from './page.ts'
import { PICTURE_POSITION, QUESTION_POSITION } from '#compiler'
import { escapeHtml, isRightToLeft } from '../site/meta-tags.ts'

const RE_BEFORE_QUESTION = new RegExp(`(?=${QUESTION_POSITION})|$`)

/** A bold lead that is only the start of a sentence is merged back into its paragraph. */
function mergePartialLead(passage: ReadingPassage): ReadingPassage {
  const { leadHtml, bodyHtml } = passage
  const [, lead] = /^<p>([\s\S]*)<\/p>$/.exec(leadHtml) ?? []
  const isSentence = /[.!?:…。！？؟]["”»)]*$/u.test((lead ?? '').replace(/<[^>]+>/g, '').trim())
  return lead === undefined || isSentence || !/^<p>(?:<[^>]+>)*[\p{Ll}\p{P}]/u.test(bodyHtml)
    ? passage
    : {
        ...passage,
        leadHtml: '',
        bodyHtml: bodyHtml.replace(
          '<p>',
          () => `<p><strong>${lead}</strong>${/^<p>[,;:.)]/.test(bodyHtml) ? '' : ' '}`,
        ),
      }
}

/** `isUntitled` hides a heading that would repeat the article's title. */
export type PagePassage = ReadingPassage & { isUntitled?: true }

/** The passages as the reading view and handout show them. */
export function getPagePassages({ passages, title }: ReadingView): PagePassage[] {
  return passages
    .map(mergePartialLead)
    .map((passage, index) =>
      index === 0 && passage.kind !== 'chapter' && passage.title === title ? { ...passage, isUntitled: true } : passage,
    )
}

/** Returns the attributes of a passage whose language isn't the page's. */
export function renderLanguage({ isFromOutline }: ReadingPassage, { outlineLanguage }: PageContext): string {
  if (!isFromOutline || !outlineLanguage) return ''
  return ` lang="${escapeHtml(outlineLanguage)}" dir="${isRightToLeft(outlineLanguage) ? 'rtl' : 'ltr'}"`
}

/** Starts a group at each chapter heading. Passages before the first one form a group too. */
export function groupByChapter<T extends ReadingPassage>(passages: readonly T[]): T[][] {
  const groups: T[][] = []
  for (const passage of passages) {
    if (passage.kind === 'chapter' || groups.length === 0) groups.push([])
    groups.at(-1)!.push(passage)
  }
  return groups
}

/** Returns exercises by passage ID. One that several passages offer belongs to the first. */
export function listFirstOffers(
  passages: readonly ReadingPassage[],
  { exercises }: PageContext,
): Map<string, OfferedExercise[]> {
  const listed = new Set<string>()
  return new Map(
    passages.map(({ id }) => [
      id,
      (exercises.get(id) ?? []).filter(offer => !listed.has(offer.id) && listed.add(offer.id)),
    ]),
  )
}

/** Returns a passage's text with its pictures, each rendered by `render`. */
export function insertPictures(
  { id, leadHtml, bodyHtml, figures = [] }: ReadingPassage,
  pictures: PageContext['pictures'],
  render: (picture: PagePicture) => string,
): string {
  const renderById = (pictureId: string) => {
    const picture = pictures.get(pictureId)
    return picture ? render(picture) : ''
  }

  let html = (leadHtml && `<div class="lead">${leadHtml}</div>`) + bodyHtml
  if (!html.includes(PICTURE_POSITION))
    html = pictures.get(id)?.isQuestion ? html.replace(RE_BEFORE_QUESTION, PICTURE_POSITION) : PICTURE_POSITION + html

  for (const figure of [{ id, position: PICTURE_POSITION }, ...figures])
    html = html.replace(figure.position, () => renderById(figure.id))
  return html
}

/** Labels choices with letters as the slides do, in place of the article's own. Returns HTML. */
export function renderChoices(choices: readonly string[]): string[] {
  const parts = choices.map(choice => /^\(?([a-h])[).:]\s+(.*)/is.exec(choice))
  const hasLetters = parts.every((match, at) => match?.[1]?.toLowerCase() === 'abcdefgh'[at])
  return choices.map(
    (choice, at) => `<b>${'abcdefgh'[at]}</b> <span>${escapeHtml(hasLetters ? parts[at]![2]! : choice)}</span>`,
  )
}
