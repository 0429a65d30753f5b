/** Only for a drawing of 0.13.0 that a user has kept. */
import type { Shape } from '#kubernetes/drawing'
import type { Jar } from '../story.ts'
import { createPath, createRect, createText, faint, ink, measureText, paper, red } from '#kubernetes/drawing'
import { middle } from '../../shapes.ts'

/** `fill` is the share of the width that the jars take, and `inset` the gap beside a block. */
const LANDSCAPE_LAYOUT = { width: 868, fill: 0.74, inset: 6 }
const PORTRAIT_LAYOUT = { width: 606, fill: 0.92, inset: 3 }

/** Lays out jars side by side, at `cpu` px per CPU. */
export function createJarLayout(count: number, floor: number, cpu: number, isPortrait: boolean) {
  const { width, fill, inset } = isPortrait ? PORTRAIT_LAYOUT : LANDSCAPE_LAYOUT
  const pitch = width / count
  const w = Math.round(pitch * fill)
  const leftOf = (at: number) => Math.round(at * pitch + (pitch - w) / 2)
  const middleOf = (at: number) => leftOf(at) + w / 2
  return {
    width,
    w,
    floor,
    getLeft: leftOf,
    getCenterX: middleOf,
    getTop: ({ cpu: all }: Jar) => floor - all * cpu,
    /** Draws a block of CPUs in a jar, measured from the bottom. */
    block: (
      at: number,
      from: number,
      high: number,
      style: { fill: string; stroke?: string; dash?: string },
      caption: string | readonly string[] = '',
      on = ink,
      size = 0,
    ): Shape[] => {
      const lines = typeof caption === 'string' ? [caption] : caption
      const wished = size || (lines[0]!.length === 1 ? 36 : 21)
      const type = Math.min(
        wished,
        (wished * (w - 20)) / Math.max(...lines.map(line => measureText(line, wished, 720))),
      )
      return [
        createRect(leftOf(at) + inset, floor - (from + high) * cpu + 3, w - 2 * inset, high * cpu - 6, {
          r: 3,
          ...style,
          ...(style.stroke && { width: 3 }),
        }),
        ...lines.map((line, nth) =>
          createText(
            middleOf(at),
            floor - (from + high / 2) * cpu + type * 0.35 + (nth - (lines.length - 1) / 2) * type * 1.2,
            line,
            { ...middle, size: type, weight: 720, fill: on },
          ),
        ),
      ]
    },
    jar: (at: number, { name, cpu: all, promised, lid }: Jar, { lost = false, refuses = false } = {}): Shape[] => [
      ...(promised ? [createRect(leftOf(at), floor - promised * cpu, w, promised * cpu, { r: 0, fill: faint })] : []),
      createPath(`M${leftOf(at)} ${floor - all * cpu}V${floor}H${leftOf(at) + w}V${floor - all * cpu}`, {
        stroke: lost ? red : ink,
        width: 5,
        cap: 'butt',
        ...(lost && { dash: '10 7' }),
      }),
      ...(lid
        ? [
            createRect(leftOf(at) - 8, floor - all * cpu - 27, w + 16, 28, { r: 3, fill: refuses ? red : ink }),
            createText(middleOf(at), floor - all * cpu - 6, 'taint', { ...middle, size: 21, weight: 700, fill: paper }),
          ]
        : []),
      createText(middleOf(at), floor + 28, name, { ...middle, size: 22, weight: 700, fill: lost ? red : ink }),
    ],
  }
}
