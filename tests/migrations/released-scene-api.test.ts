import { join } from 'node:path'
import { expect, it } from 'vitest'
import { drawSceneData } from '../../packages/kubernetes/src/vite/draw-scene-data.ts'
import { playChapter } from '../../packages/scenes/src/frames/play-chapter.ts'
import { FIXTURES } from '../talk/create-clone.ts'

it('plays and draws a script that calls every #scene export of 9d3ebe8a', async () => {
  const { default: scene } = await import(join(FIXTURES, '9d3ebe8a/pod-deleted.ts'))
  const { chapter } = await playChapter(scene)
  expect(chapter.frames).toHaveLength(3)

  const draw = async (language: string) =>
    JSON.stringify(await drawSceneData([chapter], { name: chapter.name, input: '', language }))
  const english = await draw('en')
  expect(english).toContain('You delete B.')
  expect(english).toContain('deletes')
  expect(await draw('fr')).toContain('On supprime B.')
})
