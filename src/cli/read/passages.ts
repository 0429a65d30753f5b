import type { Passage, Reading } from '../../compiler/reading/reading.ts'

/** The sentence in bold that opens a passage. Where only its first words are bold, they stay in their sentence. */
function withWholeLead(passage: Passage): Passage {
  const { leadHtml, bodyHtml } = passage
  const [, words] = /^<p>([\s\S]*)<\/p>$/.exec(leadHtml) ?? []
  const isSentence = /[.!?:…。！？؟]["”»)]*$/u.test((words ?? '').replace(/<[^>]+>/g, '').trim())
  return words === undefined || isSentence || !/^<p>(?:<[^>]+>)*[\p{Ll}\p{P}]/u.test(bodyHtml)
    ? passage
    : {
        ...passage,
        leadHtml: '',
        bodyHtml: bodyHtml.replace(
          '<p>',
          () => `<p><strong>${words}</strong>${/^<p>[,;:.)]/.test(bodyHtml) ? '' : ' '}`,
        ),
      }
}

/** `isUntitled`: its heading would say the article's title a second time. */
export type ShownPassage = Passage & { isUntitled?: true }

/** What stands on the page and on paper. */
export function shownPassages({ passages, title }: Reading): ShownPassage[] {
  return passages
    .map(withWholeLead)
    .map((passage, at) =>
      at === 0 && passage.kind !== 'chapter' && passage.title === title ? { ...passage, isUntitled: true } : passage)
}
