import type { ReadingPassage, ReadingView } from '#compiler'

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
