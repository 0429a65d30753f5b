import type { IllustrationFrame, Language } from '#kubernetes/drawing'
import { defineIllustration } from '#kubernetes/drawing'
import { drawMorningAfter } from './morning-after.ts'
import { drawNightAnswer } from './night-answer.ts'
import { drawNightQuestion } from './night-question.ts'

/** The talk's opening question, its answer, or the morning after. */
export function drawStreet(language: Language, isPortrait: boolean, { view }: { view?: string }): IllustrationFrame[] {
  if (view === 'answer') return drawNightAnswer(language, isPortrait)
  if (view === 'morning') return drawMorningAfter(language, isPortrait)
  return drawNightQuestion(language, isPortrait)
}

export default defineIllustration({
  clicks: { question: 2, answer: 2, morning: 0 },
  portraitBox: [-8, -16, 610, 634],
  draw: drawStreet,
})
