import { sum } from '../../model/sum.ts'

interface NoteBox {
  /** Where it would be without the others. */
  top: number
  height: number
}

/**
 * Returns a top for each box, so that they are in order, don't overlap, and move as little as possible. Boxes that
 * collide move as one run (pool adjacent violators). They must fit between `start` and `end`.
 */
export function stackNotes(
  boxes: NoteBox[],
  { start, end, gap }: { start: number; end: number; gap: number },
): number[] {
  // In a stack without spare room, each box is at its offset. A shift is how far it is below that.
  const offsets = boxes.map((_, index) => sum(boxes.slice(0, index).map(({ height }) => height + gap)))
  const maxShift = end - (sum(boxes.map(({ height }) => height + gap)) - gap)
  const getMean = (shifts: number[]) => sum(shifts) / shifts.length

  const runs: number[][] = []
  for (const [index, { top }] of boxes.entries()) {
    const run = [top - offsets[index]!]
    while (runs.length > 0 && getMean(runs.at(-1)!) > getMean(run)) run.unshift(...runs.pop()!)
    runs.push(run)
  }

  return runs
    .flatMap(run => run.map(() => Math.max(start, Math.min(maxShift, getMean(run)))))
    .map((shift, index) => shift + offsets[index]!)
}
