import type { Graphic } from '../pages/find-graphics.ts'
import type { TextRun } from '../pages/types.ts'
import { getGap, getHeight, getWidth, isMostlyIn } from '../pages/boxes.ts'

function isBulletOf(mark: Graphic, { left, baseline, size }: TextRun): boolean {
  const isSmall = Math.max(getWidth(mark), getHeight(mark)) < 0.7 * size + 3
  const isRound = Math.abs(getWidth(mark) - getHeight(mark)) < 0.4 * size
  const middle = (mark.top + mark.bottom) / 2
  return (
    isSmall &&
    isRound &&
    middle < baseline &&
    middle > baseline - 0.7 * size &&
    mark.right < left + 1 &&
    mark.right > left - 2.5 * size
  )
}

/** Browsers and Beamer draw a list's bullets as shapes or bitmaps. Each becomes a run, like a typed one. */
export function addBullets(runs: TextRun[], graphics: Graphic[]): TextRun[] {
  return runs.flatMap((run, index) => {
    const isLineStart = Math.abs(run.baseline - (runs[index - 1]?.baseline ?? -Infinity)) > 0.7 * run.size
    const mark = isLineStart ? graphics.find(graphic => isBulletOf(graphic, run)) : undefined
    return mark ? [{ ...run, text: '• ', left: mark.left, right: mark.right, url: undefined }, run] : [run]
  })
}

/** Whether a line has an icon or a formula that is drawn, as MathJax's are, and so is missing from its text. */
export function hasInlineDrawing(runs: TextRun[], graphics: Graphic[]): boolean {
  function isOnLine(graphic: Graphic, run: TextRun): boolean {
    const middle = (graphic.top + graphic.bottom) / 2
    const hasTextSize = getHeight(graphic) > run.size / 2 && getHeight(graphic) < 2 * run.size
    return hasTextSize && middle > run.top && middle < run.baseline && getGap(graphic, run) < run.size
  }

  return graphics.some(
    graphic =>
      graphic.kind !== 'rules' &&
      runs.some(run => isOnLine(graphic, run)) &&
      // It isn't a highlight, or a bullet that became a run.
      !runs.some(run => isMostlyIn(run, graphic) || run.left === graphic.left),
  )
}
