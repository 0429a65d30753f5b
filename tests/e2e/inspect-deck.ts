import type { Page } from 'playwright-chromium'
import type { SourceSlide } from './source-slides.ts'
import type { WalkOptions } from './walk-deck.ts'
import { findAxeViolations } from './axe.ts'
import { finishAnimations, installFakeTimers } from './finish-animations.ts'
import { waitForSlide } from './geometry.ts'
import {
  countSceneSteps,
  findChangedSteps,
  findEarlyMessages,
  readMessageTimings,
  readStepMarkup,
} from './scene-motion.ts'
import { findIllegibleText, readVisibleWords, walkDeck } from './walk-deck.ts'

interface SceneMotion {
  animatedMessages: number
  problems: string[]
}

/** What a slide showed after a number of clicks. */
export interface DeckStep {
  /** 1-based. */
  slide: number
  /** The visible words, excluding those hidden by CSS or until a later click. */
  words: string[]
  illegibleText: string[]
  axeViolations: string[]
  motion?: SceneMotion
}

interface InspectOptions extends WalkOptions {
  /** Runs axe on every step outside the scenes. */
  runsAxe: boolean
}

/** Checks a step that has just begun, and records its markup in `forwards`. The last step compares them all. */
async function inspectMotion(page: Page, step: number, forwards: string[]): Promise<SceneMotion | undefined> {
  const count = await countSceneSteps(page)
  if (step >= count) return undefined

  const timings = await readMessageTimings(page, step)
  const problems = findEarlyMessages(timings).map(({ line }) => `step ${step + 1}: ${line} starts early`)

  forwards.push(await readStepMarkup(page, step, finishAnimations))
  if (step === count - 1) problems.push(...(await findChangedSteps(page, forwards, finishAnimations)))

  return { animatedMessages: timings.length, problems }
}

/** Walks a deck from its first slide, and inspects each step without waiting for its animations. */
export async function inspectDeck(page: Page, slides: SourceSlide[], options: InspectOptions): Promise<DeckStep[]> {
  await waitForSlide(page)
  await installFakeTimers(page)

  const steps: DeckStep[] = []
  let forwards: string[] = []
  for await (const { slide, clicks } of walkDeck(page, slides, options)) {
    if (clicks === 0) forwards = []

    // A question slide shows one frame of its scene.
    const playsScene = slide.hasScene && slide.layout !== 'question'
    const motion = playsScene && !options.skipsSceneSteps ? await inspectMotion(page, clicks, forwards) : undefined
    if (!motion) await finishAnimations(page)

    steps.push({
      slide: slide.number,
      words: await readVisibleWords(page),
      illegibleText: await findIllegibleText(page),
      axeViolations: options.runsAxe && !playsScene ? await findAxeViolations(page) : [],
      motion,
    })
  }

  return steps
}
