import { expect, it } from 'vitest'
import { loadIllustrations } from '../../packages/kubernetes/src/reading-view/render-for-reading-view.ts'
import { loadScene } from '../../packages/kubernetes/src/scene-files/presenter-cues.ts'
import { EXERCISE_SCENE } from '../../packages/kubernetes/src/talk-paths.ts'
import { DEFAULT_CHECKPOINT } from '../../packages/scenes/src/frames/default-checkpoint.ts'
import { playScene } from '../../packages/scenes/src/frames/play.ts'

it('exercises start from the same step in Node and in the browser', async () => {
  const frames = playScene(await loadScene(EXERCISE_SCENE))
  expect(`${EXERCISE_SCENE}/${frames.length - 1}`).toBe(DEFAULT_CHECKPOINT)
})

it('finds illustrations by component name', async () => {
  const { render, renderCover } = await loadIllustrations()
  expect((await render({ component: 'FourWords' }, 'fr'))!.at(-1)).toMatchObject({
    frame: { wide: expect.stringContaining('conteneur'), portrait: expect.stringContaining('conteneur') },
    caption: expect.stringContaining('Les pods'),
  })
  expect((await render({ component: 'FourWords' }, 'en'))!.at(-1)!.frame.wide).toContain('<title>container, ')
  expect(await renderCover({ component: 'ClusterStrand' }, 'en')).toContain('class="strand night"')
  expect(await render({ component: 'Unknown' }, 'en')).toBeUndefined()
  expect(await renderCover({ component: 'FourWords' }, 'en')).toBeUndefined()
})
