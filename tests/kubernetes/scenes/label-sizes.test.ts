import { expect, it } from 'vitest'
import { languages } from '../../../packages/client/src/locales/messages.ts'
import { readMessages } from '../../../packages/client/src/locales/read.ts'
import { createTranslator } from '../../../packages/client/src/locales/translate.ts'
import { drawScene } from '../../../packages/components/src/draw-scene.ts'
import { playScene } from '../../../packages/scenes/src/frames/play.ts'
import { allScenes } from './all-scenes.ts'

it.each(['etcd-watch', 'scheduler-decision', 'pod-starts'])('has no label under 20 px in %s', name => {
  const frames = playScene(allScenes.find(scene => scene.name === name)!)
  const labels = languages
    .flatMap(language => drawScene(frames, createTranslator(language, readMessages(language))))
    .flatMap(({ parts, lines }) => [...parts, ...lines])
    .flatMap(({ marks }) => [...marks.matchAll(/<text([^>]*)>([^<]*)/g)])
    .map(([, attributes, text]) => ({ text, size: Number(/font-size="([\d.]+)"/.exec(attributes!)?.[1] ?? 18) }))
  expect(labels.length).toBeGreaterThan(20)
  expect(labels.filter(({ size }) => size < 20)).toEqual([])
})
