import type { Scene } from '../../src/scenes/scene.ts'
import { describe, expect, it } from 'vitest'
import { widthOf } from '../../src/components/board/draw/letters.ts'
import { uprightFilm } from '../../src/components/board/draw/upright/uprightScene.ts'
import { readMessages } from '../../src/locales/read.ts'
import { translator } from '../../src/locales/translate.ts'
import { play } from '../../src/scenes/play.ts'

const scenes = Object.entries(
  import.meta.glob<Record<string, unknown>>('../../talk/scenes/*.ts', { eager: true }),
).flatMap(([path, { default: scene }]) =>
  scene && typeof scene === 'object' && 'script' in scene
    ? [[path.replace(/.*\/|\.ts$/g, ''), scene as Scene] as const]
    : [])

/** From where to where each text of a picture goes, px. */
function textsIn(marks: string) {
  return [...marks.matchAll(/<text ([^>]*)>([^<]*)</g)].map(([, attributes = '', escaped = '']) => {
    const value = (name: string) => new RegExp(`(?:^| )${name}="([^"]*)"`).exec(attributes)?.[1]
    const text = escaped.replaceAll('&lt;', '<').replaceAll('&quot;', '"').replaceAll('&amp;', '&')
    const width = widthOf(text, Number(value('font-size') ?? 18), Number(value('font-weight') ?? 500))
    const left = Number(value('x')) - width * ({ middle: 0.5, end: 1 }[value('text-anchor') ?? ''] ?? 0)
    return { text, left, right: left + width, base: Number(value('y')) }
  })
}

/** The straight pieces of a picture's lines, px; a cross at the end of one is none. */
function piecesIn(marks: string) {
  return [...marks.matchAll(/<path [^>]*d="(M[^a-z"]*)"[^>]*stroke=/g)].flatMap(([, way = '']) => {
    const points = [...way.matchAll(/(-?[\d.]+) (-?[\d.]+)/g)].map(([, x, y]) => [Number(x), Number(y)] as const)
    return points.slice(1).map(([x, y], at) => {
      const [px, py] = points[at]!
      return { left: Math.min(x, px), right: Math.max(x, px), top: Math.min(y, py), bottom: Math.max(y, py) }
    })
  })
}

describe('the picture for a phone held upright', () => {
  it('is tested with the scenes that there are', () => {
    expect(scenes.length).toBeGreaterThan(20)
  })

  it.each(scenes)('%s has all its steps, messages and words in it', (_, scene) => {
    const frames = play(scene)
    for (const language of ['en', 'fr'] as const) {
      const { drawings, size: [width, height] } = uprightFilm(frames, translator(language, readMessages(language)))
      // Labels of 18 px, at 382 px of a phone of 390: 16 px.
      expect(width).toBe(frames.some(({ inside }) => inside?.program === 'members') ? 456 : 430)
      expect(drawings.map(({ index }) => index)).toEqual(frames.map(({ index }) => index))
      for (const { index, parts, lines } of drawings) {
        const where = `${language} ${index + 1}`
        for (const { id } of frames[index]!.messages ?? [])
          expect(lines.some(line => line.id === id || line.id.startsWith(`${id}/`)), `${where}: ${id}`).toBe(true)
        // A line's box has 12 px of air around it.
        const outside = lines.filter(
          ({ x, y, w, h }) => x + 12 < 0 || y + 12 < 0 || x + w - 12 > width || y + h - 12 > height,
        )
        expect(outside.map(({ id }) => id), where).toEqual([])
        const texts = textsIn([...parts, ...lines].map(({ marks }) => marks).join(''))
        expect(
          texts.filter(({ left, right, base }) => left < -1 || right > width + 1 || base < 12 || base > height - 2),
          where,
        ).toEqual([])
        const names = textsIn(parts.map(({ marks }) => marks).join('')).filter(({ text }) => text)
        const pieces = piecesIn(lines.map(({ marks }) => marks).join(''))
        expect(
          names
            .filter(name =>
              pieces.some(
                piece =>
                  name.left + 2 < piece.right
                  && name.right - 2 > piece.left
                  && name.base - 11 < piece.bottom
                  && name.base - 1 > piece.top,
              ))
            .map(({ text }) => text),
          where,
        ).toEqual([])
      }
    }
  })
})
