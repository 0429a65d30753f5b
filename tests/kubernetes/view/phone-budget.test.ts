import type { SceneFrame } from '../../../packages/scenes/src/frames/frame.ts'
import type { Scene } from '../../../packages/scenes/src/frames/scene.ts'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { projectRoot } from '#base/paths'
import { parseSceneBlock } from '#compiler'
import config from '../../../deck.config.ts'
import { readMessages } from '../../../packages/client/src/locales/read.ts'
import { createTranslator } from '../../../packages/client/src/locales/translate.ts'
import { sampleCases } from '../../../packages/compiler/test/sweep.ts'
import { drawPortraitScene } from '../../../packages/components/src/draw-scene.ts'
import etcdWatch from '../../../packages/components/src/watch/etcd-watch.ts'
import { OWN_WATCHES } from '../../../packages/components/test/watch/own-watches.ts'
import { loadBlockFrames } from '../../../packages/live/src/scene-block/load-scene-block.ts'
import { playScene, prepareAndPlay } from '../../../packages/scenes/src/frames/play.ts'
import { listSegments, listTextBounds } from '../../../packages/scenes/test/measure-marks.ts'
import { allScenes, sceneVariants } from '../scenes/all-scenes.ts'

/** What a 390 × 664 screen leaves beside the header, a caption and the buttons, in px. */
const BUDGET = { width: 374, height: 430, fontSize: 11 }
const DEFAULT_FONT_SIZE = 18
/** Half the width of an arrowhead, in px. */
const CLEARANCE = 8
const LANGUAGES = ['en', 'fr'] as const
const RE_FONT_SIZE = /font-size="([\d.]+)"/g
const RE_SCENE_BLOCK = /^```scene\n([\s\S]*?)\n```$/gm

const joinMarks = (parts: readonly { marks: string }[]) => parts.map(({ marks }) => marks).join('')

function expectReadable(frames: readonly SceneFrame[], language: string): void {
  const { drawings, size } = drawPortraitScene(frames, createTranslator(language, readMessages(language)))
  const scale = Math.min(BUDGET.width / size[0], BUDGET.height / size[1])

  for (const { index, parts, lines } of drawings) {
    const step = `step ${index + 1} (${language})`
    const fontSizes = [...joinMarks([...parts, ...lines]).matchAll(RE_FONT_SIZE)].map(match => Number(match[1]))
    expect(Math.min(DEFAULT_FONT_SIZE, ...fontSizes) * scale, step).toBeGreaterThanOrEqual(BUDGET.fontSize)

    const segments = listSegments(joinMarks(lines))
    const nodes = parts.filter(({ id }) => frames[index]!.nodes?.some(node => node.id === id))
    const touchedNames = listTextBounds(joinMarks(nodes)).filter(({ left, right, base }) =>
      segments.some(
        line =>
          left < line.right + CLEARANCE && right > line.left - CLEARANCE && base - 13 < line.bottom && base > line.top,
      ),
    )
    expect(touchedNames, step).toEqual([])
  }
}

describe('on a phone, text is large enough and arrows avoid the nodes’ names', () => {
  it.each(sampleCases([...allScenes.map((scene): [string, Scene] => [scene.name, scene]), ...sceneVariants]))(
    'in %s',
    (_, scene) => {
      const frames = playScene(scene)
      for (const language of LANGUAGES) expectReadable(frames, language)
    },
  )

  // `long` is left out: its selectors take several lines to stay whole, so it needs enlarging.
  it.each(['label', 'kubelets', 'replicas', 'nodes'] as const)('in an author’s watch: %s', async name => {
    const frames = await prepareAndPlay(etcdWatch, OWN_WATCHES[name])
    for (const language of LANGUAGES) expectReadable(frames, language)
  })

  it.each(sampleCases(LANGUAGES))('in the talk’s scene blocks (%s)', async language => {
    const { article } = config.decks.find(deck => deck.language === language)!
    const blocks = [...readFileSync(join(projectRoot, article), 'utf8').matchAll(RE_SCENE_BLOCK)]
    expect(blocks).not.toEqual([])

    for (const [, block = ''] of blocks) {
      const { frames } = await loadBlockFrames(parseSceneBlock(block), language)
      expectReadable(frames, language)
    }
  })
})
