import type { ReadingPassage } from '#compiler'
import type { PagePicture } from './page-picture.ts'
import type { PageContext } from './page.ts'
import { QUESTION_POSITION, SCENE_BLOCK } from '#compiler'
import { insertPictures } from './passages.ts'
import { getQuestionPictureId, isAskedByPicture } from './question-picture.ts'

const RE_QUESTION_MARK = /[?？؟]/

type Pictures = PageContext['pictures']

/** Whether a picture's first step is needed to understand the question. */
export function posesQuestion(passage: ReadingPassage, picture: PagePicture, pictures: Pictures): boolean {
  return passage.choices.length > 0 || picture.steps[0]!.feedback !== undefined || isAskedByPicture(passage, pictures)
}

/** Returns the picture that follows a passage's question. If only its text asks, the author's order stays. */
export function findPictureAfterQuestion(passage: ReadingPassage, pictures: Pictures): PagePicture | undefined {
  const { title, question, answerHtml, choices } = passage
  const picture = pictures.get(getQuestionPictureId(passage, pictures))
  if (!picture || picture.isQuestion) return undefined
  if (question !== undefined || isAskedByPicture(passage, pictures)) return picture

  const hasAnswer = answerHtml !== '' || choices.length > 0
  const canAnswer = picture.steps.length > 1 || picture.steps[0]!.feedback !== undefined
  return hasAnswer && canAnswer && RE_QUESTION_MARK.test(title) ? picture : undefined
}

/** Returns the picture whose first step is shown with a passage's question. */
export function findPosingPicture(passage: ReadingPassage, pictures: Pictures): PagePicture | undefined {
  const following = findPictureAfterQuestion(passage, pictures)
  return following && posesQuestion(passage, following, pictures) ? following : undefined
}

/** Returns the HTML above and below a passage's question, with each picture rendered by `render`. */
export function splitAtQuestion(
  passage: ReadingPassage,
  pictures: Pictures,
  render: (picture: PagePicture) => string,
): { above: string; below: string } {
  const following = findPictureAfterQuestion(passage, pictures)
  const html = insertPictures(passage, pictures, picture =>
    picture === following ? QUESTION_POSITION + render(picture) : render(picture),
  )

  // The text above a picture that the author placed introduces it. Any other text may give the answer away.
  const asksFirst = following && following === pictures.get(passage.id) && passage.config.scene !== SCENE_BLOCK
  const [above = '', ...below] = (asksFirst ? QUESTION_POSITION + html : html).split(QUESTION_POSITION)
  return { above, below: below.join('') }
}
