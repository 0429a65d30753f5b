// @module-tag full
/** Plays and draws the blocks of the guide's gallery. */
import type { SceneScript } from '#compiler'
import type { StepDrawing } from '../../../packages/scenes/src/draw/drawing-pieces.ts'
import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { resolveProjectPath } from '#base/paths'
import { collectAssetRequests } from '#compiler'
import { readMessages } from '../../../packages/client/src/locales/read.ts'
import { createTranslator } from '../../../packages/client/src/locales/translate.ts'
import { drawPortraitScene, drawScene } from '../../../packages/components/src/draw-scene.ts'
import { loadBlockFrames } from '../../../packages/live/src/scene-block/load-scene-block.ts'
import { VIEW_SIZE } from '../../../packages/scenes/src/draw/view-size.ts'
import { planTweens } from '../../../packages/scenes/src/player/plan-tweens.ts'
import { playComponentExamples } from '../../../scripts/render-scene-gallery.ts'

const page = readFileSync(resolveProjectPath('docs/guide/scene-gallery.md'), 'utf8')
const scripts = new Map(
  collectAssetRequests(page, 'gallery.md').requests.map(({ config, line }) => [
    page
      .split('\n', line)
      .findLast(text => text.startsWith('## '))!
      .slice(3),
    config.input as unknown as SceneScript,
  ]),
)

function findMisplaced(drawings: readonly StepDrawing[], width: number, height: number): string[] {
  return drawings.flatMap(({ parts, index }) => {
    const solid = parts.filter(({ id }) => /^(?:pod|card|legend)\/|^(?:command|service|figure|actor)$/.test(id))
    // Hexagons are narrower than their boxes.
    const overlaps = (a: (typeof parts)[number]) =>
      solid.some(
        b =>
          a !== b &&
          Math.abs(2 * (a.x - b.x) + a.w - b.w) < (a.w + b.w) * 0.87 &&
          Math.abs(2 * (a.y - b.y) + a.h - b.h) < a.h + b.h - 2,
      )
    return parts
      .filter(
        part =>
          part.x < 0 ||
          part.y < 0 ||
          part.x + part.w > width + 1 ||
          part.y + part.h > height ||
          (solid.includes(part) && overlaps(part)),
      )
      .map(({ id }) => `${index}: ${id}`)
  })
}

describe.each([...scripts])('%s', (_, script) => {
  it.each(['en', 'fr'])('fits a slide and a phone in %s, and moves only what changes', async language => {
    const { frames, diagnostics } = await loadBlockFrames(script, language)
    expect(diagnostics).toEqual([])
    const translate = createTranslator(language, readMessages(language))
    const wide = drawScene(frames, translate)
    const portrait = drawPortraitScene(frames, translate)
    expect(findMisplaced(wide, VIEW_SIZE.width, VIEW_SIZE.height)).toEqual([])
    expect(findMisplaced(portrait.drawings, ...portrait.size)).toEqual([])
    for (const drawings of [wide, portrait.drawings]) {
      drawings.slice(1).forEach((now, index) => {
        const before = drawings[index]!
        const unchanged = now.parts.filter(part =>
          before.parts.some(({ id, marks }) => id === part.id && marks === part.marks),
        )
        const animated = planTweens(before, now).map(({ part }) => part.id)
        expect(unchanged.filter(({ id }) => animated.includes(id))).toEqual([])
        // A part whose stacking order changes is mounted again.
        const order = before.parts.map(({ id }) => id).filter(id => unchanged.some(part => part.id === id))
        expect(unchanged.map(({ id }) => id)).toEqual(order)
      })
    }
  })
})

const CAUSES: [title: string, sentence: string][] = [
  [
    'A rolling update and a rollback',
    'scales the new ReplicaSet up to 2 and the old one down to 3. Its limits: at least 3 available, at most 5 in total.',
  ],
  ['A canary behind one Service', 'Visitors: 75% stable and 25% canary.'],
  ['A failing readiness probe', 'B fails its readiness probe'],
  ['Draining a node that runs a DaemonSet', 'kubectl evicts A and B. E stays, because it belongs to a DaemonSet.'],
  ['A StatefulSet scales in order', 'deletes db-2, the pod with the highest ordinal.'],
  ['A Job with retries', 'After a back-off of 20 s, the Job controller creates C.'],
  ['A node fails at night', '5 min later, the toleration runs out and B is evicted.'],
  ['A liveness probe restarts a container', 'The liveness probe of liveness-exec fails'],
  ['A pod waits for a labelled node', "didn't match Pod's node affinity/selector."],
  ['A disruption budget slows a drain', 'A disruption budget blocks the eviction of B.'],
  ['A quota limits the pods', 'refuses to create another pod: exceeded quota: small.'],
  ['A wrong image stalls a rollout', 'D can’t start: ErrImagePull.'],
  ['An init container waits for a Service', 'app waits for its init container'],
  ['An autoscaler follows the load', 'CPU is at 300% for a target of 50%, so the autoscaler scales web from 1 to 4.'],
]

it.each(CAUSES)('names the cause in "%s"', async (title, sentence) => {
  expect((await loadBlockFrames(scripts.get(title)!, 'en')).captions.join(' ').replace(/\s/g, ' ')).toContain(sentence)
})

it('shows no error in the time strip before it happens', async () => {
  const { frames } = await loadBlockFrames(scripts.get('A node fails at night')!, 'en')
  const hasErrors = drawScene(frames, createTranslator('en', readMessages('en'))).map(({ parts }) =>
    parts.some(({ id, marks }) => id.startsWith('strip/') && marks.includes('--failure')),
  )
  expect([hasErrors[0], hasErrors.at(-1)]).toEqual([false, true])
})

it('plays the examples of each component and of a lab, without a warning', async () => {
  const examples = await playComponentExamples(page)

  const chartTypes = examples.map(({ frames, step }) => frames[step]?.chart?.type)
  const counts = { 'watch-panels': 5, 'scheduling': 3, 'scheduling-lab': 3 }
  expect(chartTypes).toEqual(
    Object.entries(counts).flatMap(([type, count]) => Array.from({ length: count }).fill(type)),
  )
  expect(examples.flatMap(({ frames }) => frames[0]!.warnings ?? [])).toEqual([])
})

it('cuts no word in the watches', async () => {
  const watches = (await playComponentExamples(page)).filter(({ frames }) => frames[0]!.chart?.type === 'watch-panels')
  const drawings = watches.flatMap(({ frames }) => drawScene(frames, createTranslator('en', readMessages('en'))))

  expect(drawings.flatMap(({ parts }) => parts.flatMap(({ marks }) => marks.match(/\w…\S/g) ?? []))).toEqual([])
})
