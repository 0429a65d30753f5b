import type { Frame } from './frame.ts'

/** A stretch of a picture as it shows on a phone held upright: px of the picture. */
export interface Stretch {
  x: number
  w: number
  /** Its height from the top; left out: all of it. */
  h?: number
  /** Another step than the one that paper shows. */
  step?: number
  /** Ids of parts that belong to another stretch. */
  without?: readonly string[]
  /** Parts that stand elsewhere here: px to the right, by id. */
  moved?: Readonly<Record<string, number>>
}

/** Two programs over their board, in the middle of it. */
const [first, second, pitch] = [184, 369, 184.5] as const

/**
 * Pictures whose letters would be too small on a phone stand there in stretches below each other, by component and,
 * where it tells several stories, which one.
 * No cut runs through a word, and none is wider than lets the smallest letters be read.
 */
export const stretches: Readonly<Record<string, readonly Stretch[]>> = {
  'FirstCard': [{ step: 0, x: 0, w: 600, h: 350 }, { x: 270, w: 600, h: 293, without: ['web'] }],
  'FiveChecks': [{ x: -14, w: 456 }, { x: 442, w: 472 }],
  'FourWords': [{ x: 0, w: 378 }, { x: 378, w: 490 }],
  'NodeJars question': [{ x: 0, w: 521 }, { x: 521, w: 347 }],
  'NodeJars choice': [{ x: 0, w: 521 }, { x: 521, w: 347 }],
  'NodeJars no-room': [{ x: 0, w: 434 }, { x: 434, w: 434 }],
  'NodeJars night': [{ x: 0, w: 434 }, { x: 434, w: 434 }],
  'OrderOrGoal': [{ x: 0, w: 420, without: ['ground'] }, { x: 448, w: 420, without: ['ground'] }],
  'SameDoor': [{ x: -8, w: 300, h: 300 }, { x: 300, w: 568 }],
  'WrongChain': [
    {
      x: 125,
      w: 450,
      without: ['kube-scheduler', 'lines-3', 'kubelet', 'lines-4'],
      moved: { 'kubectl': first, 'lines-0': first },
    },
    {
      x: 125,
      w: 450,
      without: ['kubectl', 'lines-0', 'kube-controller-manager', 'lines-2'],
      moved: {
        'kube-scheduler': second - 3 * pitch - pitch + 0.5,
        'lines-3': second - 3 * pitch - pitch + 0.5,
        'kubelet': -2 * pitch,
        'lines-4': -2 * pitch,
      },
    },
  ],
}

/** What a stretch shows of a step. */
export function inStretch({ parts, ...frame }: Frame, { without = [], moved = {} }: Stretch): Frame {
  return {
    ...frame,
    parts: parts
      .filter(({ id }) => !without.includes(id))
      .map(part =>
        part.id in moved ? { ...part, at: [(part.at?.[0] ?? 0) + moved[part.id]!, part.at?.[1] ?? 0] } : part),
  }
}
