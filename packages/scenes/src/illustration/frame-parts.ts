import type { PictureStep } from '#client/pictures'
import type { Language } from '#client/translate'
import type { Shape } from '../draw/shapes.ts'
import { measureText } from '../draw/text-metrics.ts'

/** A group of shapes that appears, moves and disappears as a unit. The id identifies it across steps. */
export interface IllustrationPart {
  id: string
  shapes: readonly (Shape | readonly Shape[])[]
  /** Offset in px of the slide canvas. */
  at?: readonly [x: number, y: number]
  opacity?: number
  /** Rotation around its centre, in degrees. */
  turns?: number
  scale?: number
  /** Uses the monospace font. */
  typed?: boolean
  /** The enter animation: a wipe in one direction, or a move from a CSS transform. Defaults to a fade. */
  comes?: 'right' | 'left' | 'down' | 'up' | { from: string }
  /** Animation order, from 0. Parts with the same turn appear together. */
  turn?: number
  /** Makes the part a link to this URL. */
  href?: string
  /** Makes the part an answer to the picture's question, named by its id. The reader can tap this area. */
  choice?: { x: number; y: number; width: number; height: number }
}

/** A part that is shown only while its step plays, from its `turn` until another. */
export interface IllustrationOverlay extends IllustrationPart {
  until: number
}

/** One step of an illustration. Its caption comes from the slide, except in the variants that the talk doesn't use. */
export interface IllustrationFrame extends Omit<PictureStep<unknown>, 'frame'> {
  parts: readonly IllustrationPart[]
  overlays?: readonly IllustrationOverlay[]
  /** For a first step: the parts that have a `turn` are animated when the slide opens. */
  playsOnOpen?: boolean
}

/** The default export of an illustration's file. The file names the tag: `bare-metal.ts` is `<BareMetal>`. */
export interface IllustrationDefinition<Props = { view?: string }> {
  /** One less than its frames: `2`, or by view, `{ default: 1, members: 2 }`. A literal, because it is read as text. */
  clicks: number | Readonly<Record<string, number>>
  /** The area that contains all steps of the portrait layout. Without it, a phone shows the slide's layout. */
  portraitBox?: readonly [x: number, y: number, width: number, height: number]
  /** Extends into the slide's 56 px margins. */
  isFullBleed?: boolean
  /** Returns a frame for the opening step, and one for each click. */
  draw: (language: Language, isPortrait: boolean, props: Props) => IllustrationFrame[]
}

export function defineIllustration<Props = { view?: string }>(
  definition: IllustrationDefinition<Props>,
): IllustrationDefinition<Props> {
  return definition
}

/** In px of the slide canvas. An illustration without captions also uses their space. */
export const width = 868
export const height = { picture: 386, alone: 430 } as const

export const createPart = (
  id: string,
  shapes: IllustrationPart['shapes'],
  more: Partial<IllustrationPart> = {},
): IllustrationPart => ({ id, shapes, ...more })

/** The last caption stays for any further steps, so that a PDF with only the last step still has it. */
export function addCaptions(frames: readonly IllustrationFrame[], captions?: readonly string[]): IllustrationFrame[] {
  return frames.map((frame, step) => ({ ...frame, caption: captions?.[step] ?? frame.caption ?? captions?.at(-1) }))
}

export function needsSecondLine(caption = ''): boolean {
  return measureText(caption, 24, 500) > width
}

export function moveParts(parts: readonly IllustrationPart[], [x, y]: readonly [number, number]): IllustrationPart[] {
  return parts.map(({ at = [0, 0], ...part }) => ({ ...part, at: [at[0] + x, at[1] + y] }))
}

export function showBetween(turn: number, until: number, part: IllustrationPart): IllustrationOverlay {
  return { ...part, id: `${part.id}/${turn}-${until}`, turn, until }
}
