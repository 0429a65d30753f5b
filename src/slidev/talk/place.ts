/** Where a talk is. */
export interface Place {
  /** the slide as its address has it: its name, or its number where it has none */
  slide: string
  /** how many of its steps were made */
  steps: number
}

/** What a window says as it opens. */
export interface Arrival extends Place {
  isPresenter: boolean
  /** Whether it was open before, and has only been loaded anew. */
  isReloaded: boolean
  /** Whether a person has led the talk here while the server didn't hear it. */
  isAhead: boolean
}

/** A place as all windows of a talk hear of it. */
export interface Told extends Place {
  /** Whether a presenter's view has been opened: from then on all windows belong together. */
  isPresented: boolean
  /** To a window that opens: nobody else is there, and the talk begins. */
  isNew?: boolean
  /** Names the step by which a person led there. */
  step?: string
}

/** What the room sees of the slide at hand; nothing: all of it. */
export interface Look {
  isBlack?: boolean
  /** The middle of a part that is enlarged, in % of the slide's width and height. */
  part?: { x: number, y: number }
  /** The last step of a scene is played again: how often so far. */
  again?: number
}

export function isSame(one: Place, other: Place): boolean {
  return one.slide === other.slide && one.steps === other.steps
}

/**
 * Where a talk is after its slides have changed. If its own slide is gone, it goes on at the one that has taken its
 * place (under a new name, say), else at the one before it, into which its text has gone; never at the cover as long as
 * there is another.
 * @param place where it was
 * @param before names of all slides, as they were then
 * @param now names of all slides, as they are
 */
export function placeAfterEdit(place: Place, before: readonly string[], now: readonly string[]): Place {
  const at = before.indexOf(place.slide)
  if (at < 0 || now.includes(place.slide))
    return place
  const stays = (name: string) => now.includes(name)
  const neighbour = before.slice(0, at).findLast(stays)
  const previous = neighbour === undefined ? -1 : now.indexOf(neighbour)
  const following = before.slice(at + 1).find(stays)
  const next = following === undefined ? now.length : now.indexOf(following)
  if (next > previous + 1) {
    const distance = neighbour === undefined ? at + 1 : at - before.indexOf(neighbour)
    return { slide: now[Math.min(previous + distance, next - 1)]!, steps: place.steps }
  }
  return { slide: now[previous > 0 ? previous : Math.min(next, now.length - 1)]!, steps: 0 }
}
