import type { Simulation } from '#cluster/simulation'
import type { FrameContent } from './frame.ts'
import type { Phrase } from './text-types.ts'

/** An animation driven by the simulated cluster. Its script emits one frame per step (`frame.ts`). */
export interface Scene<Input = unknown> {
  /** The file name, the key of its captions, and the name that slides use: `scheduler-decision`. */
  name: string
  /** Messages by language and caption key, instead of those in the locale files. */
  captions?: Readonly<Record<string, Readonly<Record<string, string>>>>
  /** The default input. */
  example: Input
  /**
   * Validates a slide's input, which may be partial or missing, and fills in defaults.
   * @throws SceneInputError with a message for the slide's author
   */
  read: (input: unknown) => Input
  /**
   * Does the asynchronous work that a slide's input needs before the script runs, such as running kubectl. The
   * default input must play without it.
   * @throws SceneInputError
   */
  prepare?: (input: Input) => Promise<Input>
  /** Imports another scene to play a slide's input, so that other inputs don't load its code. */
  loadVariant?: (input: unknown) => Promise<Scene<any> | undefined>
  /**
   * Caption keys of the steps that summarize the scene in print. Each caption must stand alone. Defaults to the first
   * step, the last one and two in between.
   */
  printedSteps?: readonly string[]
  script: (input: Input, show: Show, warn: Warn) => void
}

/**
 * Tells the slide's author that a field doesn't have the effect that it has on a real cluster.
 * @param path the field, as in `pod.spec.volumes[0]`. It may lead into a YAML string.
 */
export type Warn = (path: string, message: string) => void

/**
 * Adds a step, given its caption key, the caption's parameters and the state to draw. `time` is simulation time in ms.
 * Passing `cluster` lets interactive mode continue from the step. `playScene` prefixes message keys with
 * `scenes.<scene>.`, and the caption key also with `captions.`.
 */
export type Show = (
  caption: string,
  params: NonNullable<Phrase['params']>,
  content: FrameContent & { time?: number; cluster?: Simulation },
) => void

/** A scene's input is invalid. The message is meant for the slide's author. */
export class SceneInputError extends Error {
  override readonly name = 'SceneInputError'
}
