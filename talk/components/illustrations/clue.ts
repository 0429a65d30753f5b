import type { Box, Language, Shape } from '#kubernetes/drawing'
import { createRect, createText, getMessages, HIGHLIGHT } from '#kubernetes/drawing'
import { shop } from './node-jars/story.ts'
import { drawLines } from './shapes.ts'

/** A note with one of the talk's two clues. */
export function drawClue({ x, y, w, h }: Box, name: string, text: string): Shape[] {
  return [
    createRect(x, y, w, h, { r: 8, fill: HIGHLIGHT.fill }),
    createText(x + 16, y + 33, name, { size: 22, weight: 750, fill: HIGHLIGHT.text }),
    ...drawLines(x + 16, y + 66, text, { size: 24, weight: 560, fill: HIGHLIGHT.text }),
  ]
}

export function drawSpareCpusClue(box: Box, language: Language): Shape[] {
  const t = getMessages('illustrations.power-cut', language)
  return drawClue(box, t('clue', { number: 2 }), t('spare-cpus', { node: shop.node, count: shop.cpu - shop.asks }))
}
