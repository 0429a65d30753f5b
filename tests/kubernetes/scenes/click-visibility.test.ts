/** Follows every part of every scene through each click. */
import type { RenderedPart, StepDrawing, Tween } from '../../../packages/scenes/src/draw/drawing-pieces.ts'
import type { TweenTrack } from '../../../packages/scenes/src/player/plan-tweens.ts'
import { describe, expect, it } from 'vitest'
import { sampleCases } from '../../../packages/compiler/test/sweep.ts'
import { drawInEnglish } from '../../../packages/components/test/chart-timing.ts'
import { playScene } from '../../../packages/scenes/src/frames/play.ts'
import { planTweens } from '../../../packages/scenes/src/player/plan-tweens.ts'
import { allScenes, sceneVariants } from './all-scenes.ts'

const FRAME_MS = 20

/** Treats easing as linear. A clipped part counts as invisible. */
function getOpacity(tweens: readonly Tween[], time: number): number {
  if (tweens.some(([property, , , , end]) => property === 'clipPath' && time < end)) return 0
  const fades = tweens.filter(([property]) => property === 'opacity')
  const fade = fades.findLast(([, , , start]) => start <= time)
  if (!fade) return Number(fades[0]?.[1] ?? 1)
  const [, from, to, start, end] = fade
  return time >= end ? Number(to) : Number(from) + ((Number(to) - Number(from)) * (time - start)) / (end - start)
}

/** Returns each text with its position. */
const listTexts = ({ marks }: RenderedPart) =>
  [...marks.matchAll(/<text x="([^"]*)" y="([^"]*)"[^>]*>([^<]*)/g)].map(([, x, y, text]) => `${text} at ${x},${y}`)

/** Returns the unchanged parts, and the unchanged texts of changed parts, that fade at some moment. */
function findVanishing(before: StepDrawing, now: StepDrawing): string[] {
  const configured = planTweens(before, now)
  const resting = now.parts.filter(part => !configured.some(track => track.part === part))
  const tracks = [...configured, ...resting.map((part): TweenTrack => ({ version: 'current', part, tweens: [] }))]
  const end = Math.max(0, ...tracks.flatMap(({ tweens }) => tweens.map(tween => tween[4])))
  const times = Array.from({ length: Math.ceil(end / FRAME_MS) + 1 }, (_, frame) => frame * FRAME_MS)
  const vanishes = (shows: (part: RenderedPart) => boolean) => {
    const versions = tracks.filter(({ part }) => shows(part))
    return times.some(time => versions.every(({ tweens }) => getOpacity(tweens, time) < 0.5))
  }
  return now.parts.flatMap(part => {
    const previous = before.parts.find(({ id }) => id === part.id)
    if (!previous) return []
    if (previous.marks === part.marks) return vanishes(each => each === part || each === previous) ? [part.id] : []
    const kept = listTexts(part).filter(text => listTexts(previous).includes(text))
    return kept.filter(text => vanishes(each => listTexts(each).includes(text)))
  })
}

const scenes = [...allScenes.map(scene => [scene.name, scene] as const), ...sceneVariants]

describe.each(sampleCases(scenes))('%s', (_, scene) => {
  const drawings = drawInEnglish(playScene(scene))

  it('keeps what is unchanged visible during every click', () => {
    const vanishing = drawings
      .slice(1)
      .flatMap((now, at) => findVanishing(drawings[at]!, now).map(id => `${at + 1}: ${id}`))
    expect(vanishing).toEqual([])
  })

  it('never stretches text', () => {
    const tracks = drawings.slice(1).flatMap((now, at) => planTweens(drawings[at], now))
    const isStretched = ({ part, tweens }: TweenTrack) =>
      part.marks.includes('<text') && tweens.some(([, from, to]) => /scale\([^)]+,/.test(from + to))
    expect(tracks.filter(isStretched).map(({ part }) => part.id)).toEqual([])
  })
})
