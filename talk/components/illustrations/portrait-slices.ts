import type { Shape } from '../../../src/kubernetes/view/draw/shapes.ts'
import type { IllustrationFrame } from './frame-parts.ts'
import { measureText } from '../../../src/kubernetes/view/draw/text-metrics.ts'

/** A region of an illustration, in its own px, that is shown as one row on a portrait phone. */
export interface PortraitSlice {
  x: number
  w: number
  /** The top edge and the height. They default to the whole illustration. */
  y?: number
  h?: number
  /** Ids of parts that belong to another slice. */
  without?: readonly string[]
  /** Horizontal offsets in px, by part id. */
  moved?: Readonly<Record<string, number>>
}

/** Positions that centre two components above the API server. */
const [first, second, pitch] = [184, 369, 184.5] as const

/**
 * Illustrations whose text would be too small on a phone are cut into stacked slices. Keyed by component, plus the
 * variant if it has several. Every slice is narrow enough to keep its text readable, and slices overlap where no cut
 * can avoid the labels.
 */
export const PORTRAIT_SLICES: Readonly<Record<string, readonly PortraitSlice[]>> = {
  'CloudControllers': [
    { x: -2, w: 472 },
    { x: 418, w: 452 },
  ],
  'ClusterInfo': [
    { x: -2, y: 20, w: 502, h: 130 },
    { x: 500, y: 20, w: 370, h: 130 },
    { x: 0, y: 176, w: 528, h: 124 },
    { x: 522, y: 250, w: 346, h: 50 },
  ],
  'ControlPlaneOutage': [
    { x: -2, w: 442 },
    { x: 438, w: 432 },
  ],
  'EtcdKeys': [
    { x: -2, w: 288 },
    { x: 311, w: 542 },
  ],
  'EtcdQuorum': [
    { x: -2, w: 446 },
    { x: 426, w: 444 },
  ],
  'ExamOverview': [
    { x: 0, w: 340, h: 160 },
    { x: 350, w: 333, h: 160 },
    { x: 683, y: 30, w: 187, h: 130 },
    { x: -1, y: 220, w: 479, h: 122 },
    { x: 478, y: 220, w: 392, h: 122 },
  ],
  'FirstCard': [
    { x: 0, w: 516 },
    { x: 516, y: 160, w: 346, h: 156 },
  ],
  'FiveChecks': [
    { x: -14, w: 456 },
    { x: 442, w: 472 },
  ],
  'FourWords': [
    { x: 0, w: 378 },
    { x: 378, w: 490 },
  ],
  'LandscapeLayers': [
    { x: -2, w: 430 },
    { x: 428, w: 440 },
  ],
  'NodeJars question': [
    { x: 0, w: 521 },
    { x: 521, w: 347 },
  ],
  'NodeJars choice': [
    { x: 0, w: 521 },
    { x: 521, w: 347 },
  ],
  'NodeJars no-room': [
    { x: 0, w: 434 },
    { x: 434, w: 434 },
  ],
  'NodeJars night': [
    { x: 0, w: 434 },
    { x: 434, w: 434 },
  ],
  'OrderOrGoal': [
    { x: 0, w: 420, without: ['ground'] },
    { x: 448, w: 420, without: ['ground'] },
  ],
  'SameDoor': [
    { x: -8, w: 300, h: 300 },
    { x: 300, w: 568 },
  ],
  'StaticPods': [
    { x: -4, w: 424, h: 350 },
    { x: 420, w: 452, h: 350 },
    { x: 300, y: 350, w: 268, h: 30 },
  ],
  'UsageOrRequests': [
    { x: 0, w: 420 },
    { x: 448, w: 420 },
  ],
  'WhoRunsWhat': [
    { x: 0, w: 386 },
    { x: 386, w: 484 },
  ],
  'WorkerNode': [
    { x: -2, w: 502 },
    { x: 362, w: 505 },
  ],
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

/** The advance of the monospace font, in em. */
const MONO_ADVANCE = 0.6
/** How far a label may reach past a slice's edge, in px, since its width is an estimate. */
const TOLERANCE = 4

function isCutLabel(shape: Shape, { at, typed }: IllustrationFrame['parts'][number], { x, w }: PortraitSlice): boolean {
  if (shape.is !== 'text') return false
  const { text, size = 18, weight, anchor, mono } = shape
  const width = typed || mono ? text.length * size * MONO_ADVANCE : measureText(text, size, weight)
  const left = shape.x + (at?.[0] ?? 0) - (anchor === 'middle' ? width / 2 : anchor === 'end' ? width : 0)
  return [x, x + w].some(edge => left < edge - TOLERANCE && left + width > edge + TOLERANCE)
}

/** Removes and moves a step's parts for one slice, and removes the labels that its edges would cut. */
export function cropToSlice({ parts, ...frame }: IllustrationFrame, slice: PortraitSlice): IllustrationFrame {
  const { without = [], moved = {} } = slice
  return {
    ...frame,
    parts: parts
      .filter(({ id }) => !without.includes(id))
      .map((part): typeof part =>
        part.id in moved ? { ...part, at: [(part.at?.[0] ?? 0) + moved[part.id]!, part.at?.[1] ?? 0] } : part,
      )
      .map(part => ({ ...part, shapes: part.shapes.flat().filter(shape => !isCutLabel(shape, part, slice)) })),
  }
}
