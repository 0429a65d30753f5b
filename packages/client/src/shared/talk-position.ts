/** A position in a talk. */
export interface SlidePosition {
  /** The slide's route alias, or its number if it has none. */
  slide: string
  /** Number of clicks made on the slide. */
  steps: number
}

/** What a window sends when it opens. */
export interface JoinRequest extends SlidePosition {
  isPresenter: boolean
  /** Whether the window was reloaded rather than newly opened. */
  isReloaded: boolean
  /** Whether the user navigated here while the server was unreachable. */
  isAhead: boolean
}

/** A position as broadcast to all windows. */
export interface PositionUpdate extends SlidePosition {
  /** Whether a presenter view has been opened. From then on, all windows stay in sync. */
  isPresented: boolean
  /** In a join reply: no other window is open, so the talk starts here. */
  isNew?: boolean
  /** ID of the navigation that led here. */
  step?: string
}

/** What a window sends when someone navigates in it. */
export interface StepUpdate extends Omit<PositionUpdate, 'isNew'> {
  step: string
}

/** Effects on the audience's screen. An empty object shows the slide normally. */
export interface ScreenState {
  isBlack?: boolean
  /** Centre of the zoomed area, in percent of the slide's width and height. */
  part?: { x: number; y: number }
  /** Counter that is incremented to replay a scene's last step. */
  again?: number
}

/** Playback state of a video in the presenter view. */
export interface VideoState {
  /** Slide number, 1-based. */
  slide: number
  /** Index of the video on its slide. */
  index: number
  /** Playback position in seconds. */
  time: number
  isPlaying: boolean
  /** Whether the presenter view plays the audio, in which case other windows are muted. */
  isHeard: boolean
}

export function isSamePosition(a: SlidePosition, b: SlidePosition): boolean {
  return a.slide === b.slide && a.steps === b.steps
}

/**
 * Maps a position onto an edited deck. If its slide is gone, returns the slide that replaced it (for example after a
 * rename), or else the previous slide, which absorbed its text. Avoids the cover if any other slide exists.
 * @param position the position before the edit
 * @param before all slide names before the edit
 * @param now all slide names after the edit
 */
export function mapPositionAfterEdit(
  position: SlidePosition,
  before: readonly string[],
  now: readonly string[],
): SlidePosition {
  const index = before.indexOf(position.slide)
  if (index < 0 || now.includes(position.slide)) return position
  const stillExists = (name: string) => now.includes(name)
  const neighbour = before.slice(0, index).findLast(stillExists)
  const previous = neighbour === undefined ? -1 : now.indexOf(neighbour)
  const following = before.slice(index + 1).find(stillExists)
  const next = following === undefined ? now.length : now.indexOf(following)
  if (next > previous + 1) {
    const distance = neighbour === undefined ? index + 1 : index - before.indexOf(neighbour)
    return { slide: now[Math.min(previous + distance, next - 1)]!, steps: position.steps }
  }
  return { slide: now[previous > 0 ? previous : Math.min(next, now.length - 1)]!, steps: 0 }
}
