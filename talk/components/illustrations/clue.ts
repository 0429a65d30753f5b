import type { Box, Language, Shape } from '#kubernetes/drawing'
import { drawClue, getMessages } from '#kubernetes/drawing'
import { shop } from './node-jars/story.ts'

export function drawSpareCpusClue(box: Box, language: Language): Shape[] {
  const t = getMessages('illustrations.power-cut', language)
  return drawClue(box, t('clue', { number: 2 }), t('spare-cpus', { node: shop.node, count: shop.cpu - shop.asks }))
}

export function drawTolerationClue(box: Box, language: Language, seconds: number): Shape[] {
  const t = getMessages('illustrations.power-cut', language)
  return drawClue(box, t('clue', { number: 1 }), t('toleration', { seconds }))
}
