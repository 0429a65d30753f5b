import type { Scene } from '../../../packages/scenes/src/frames/scene.ts'
import { describe, expect, it } from 'vitest'
import { readMessages } from '../../../packages/client/src/locales/read.ts'
import { createTranslator } from '../../../packages/client/src/locales/translate.ts'
import { sampleCases } from '../../../packages/compiler/test/sweep.ts'
import { drawPortraitScene } from '../../../packages/components/src/draw-scene.ts'
import { playScene } from '../../../packages/scenes/src/frames/play.ts'
import { listSegments, listTextBounds } from '../../../packages/scenes/test/measure-marks.ts'
import { allScenes, sceneVariants } from '../scenes/all-scenes.ts'

const scenes = allScenes.map((scene): [string, Scene] => [scene.name, scene])

describe('the portrait cluster view', () => {
  it("finds the talk's scenes", () => {
    expect(scenes.length).toBeGreaterThan(20)
  })

  const cases = sampleCases([...scenes, ...sceneVariants])
  it.each(cases)('%s keeps all steps, messages and text within the view', (_, scene) => {
    const frames = playScene(scene)
    for (const language of ['en', 'fr'] as const) {
      const {
        drawings,
        size: [width, height],
      } = drawPortraitScene(frames, createTranslator(language, readMessages(language)))
      // 18 px labels scale to 16 px on a 390 px phone.
      expect(width).toBe(
        frames.some(({ inside }) => inside?.program === 'members' || inside?.program === 'tape') ? 456 : 430,
      )
      expect(drawings.map(({ index }) => index)).toEqual(frames.map(({ index }) => index))
      for (const { index, parts, lines } of drawings) {
        const where = `${language} ${index + 1}`
        for (const { id } of frames[index]!.messages ?? [])
          expect(
            lines.some(line => line.id === id || line.id.startsWith(`${id}/`)),
            `${where}: ${id}`,
          ).toBe(true)
        // A line's box has 12 px of padding.
        const outside = lines.filter(
          ({ x, y, w, h }) => x + 12 < 0 || y + 12 < 0 || x + w - 12 > width || y + h - 12 > height,
        )
        expect(
          outside.map(({ id }) => id),
          where,
        ).toEqual([])
        const texts = listTextBounds([...parts, ...lines].map(({ marks }) => marks).join(''))
        expect(
          texts.filter(({ left, right, base }) => left < -1 || right > width + 1 || base < 12 || base > height - 2),
          where,
        ).toEqual([])
        const names = listTextBounds(parts.map(({ marks }) => marks).join('')).filter(({ text }) => text)
        const pieces = listSegments(lines.map(({ marks }) => marks).join(''))
        expect(
          names
            .filter(name =>
              pieces.some(
                piece =>
                  name.left + 2 < piece.right &&
                  name.right - 2 > piece.left &&
                  name.base - 11 < piece.bottom &&
                  name.base - 1 > piece.top,
              ),
            )
            .map(({ text }) => text),
          where,
        ).toEqual([])
      }
    }
  })
})
