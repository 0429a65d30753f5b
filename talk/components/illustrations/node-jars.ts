import type { IllustrationFrame, Language } from '#kubernetes/drawing'
import { defineIllustration } from '#kubernetes/drawing'
import { readDefaultNodes, readDefaultPod } from '#snippets'
import { drawNoRoom } from './node-jars/draw-no-room.ts'
import { drawNodeChoice } from './node-jars/draw-node-choice.ts'
import { drawNodeQuestion } from './node-jars/draw-node-question.ts'
import { drawRoomAtNight } from './node-jars/draw-room-at-night.ts'

const STORIES = { 'choice': drawNodeChoice, 'no-room': drawNoRoom, 'night': drawRoomAtNight }

interface JarsProps {
  tells?: 'question' | keyof typeof STORIES
  view?: 'verdicts'
}

/** Draws nodes as jars, filled to the level of their CPU requests. */
export function drawNodeJars(language: Language, isPortrait: boolean, props: JarsProps): IllustrationFrame[] {
  const { tells = 'question', view } = props
  if (tells !== 'question') return STORIES[tells](language, isPortrait)
  return drawNodeQuestion(language, readDefaultNodes(), readDefaultPod(), isPortrait, view)
}

export default defineIllustration({
  clicks: { 'default': 0, 'verdicts': 1, 'choice': 2, 'no-room': 3, 'night': 1 },
  portraitBox: [-2, -32, 610, 452],
  draw: drawNodeJars,
})
