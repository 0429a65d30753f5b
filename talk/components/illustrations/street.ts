import { defineIllustration } from '#kubernetes/drawing'
import { drawNightQuestion } from './night-question.ts'

/** This draws the view `question`. `StreetPicture` draws the others. */
export default defineIllustration({
  clicks: { question: 2, answer: 7, morning: 1 },
  portraitBox: [-8, -16, 610, 634],
  draw: drawNightQuestion,
})
