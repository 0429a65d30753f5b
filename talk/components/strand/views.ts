import type { Shape } from '#kubernetes/drawing'
import type { StrandLabels } from './labels.ts'
import type { StrandOptions } from './shapes.ts'
import { drawCover } from './cover.ts'
import {
  drawApiServer,
  drawArch,
  drawDeploymentCard,
  drawLostNode,
  drawNewPodCard,
  drawOtherNode,
  drawPodCard,
  drawPrompt,
  drawServerNameBetween,
  drawTargetNode,
} from './shapes.ts'

/**
 * The part of the strand that a slide shows. `near` zooms in: a point of the drawing, its position on the slide, and
 * the scale.
 */
export interface StrandView {
  shapes: Shape[]
  /** Shapes in the monospace font. */
  typed?: Shape[]
  near?: { point: [x: number, y: number]; at: [x: number, y: number]; scale: number }
  /** Repeats the drawing in a grid. */
  rows?: [columns: number, rows: number]
}

const programs = ['kubectl', 'controllers', 'scheduler'] as const

function drawWholeCluster(options: StrandOptions): Shape[] {
  return [
    ...drawApiServer(options),
    ...drawDeploymentCard(options),
    ...drawPodCard(options),
    ...programs.flatMap(who => drawArch(who, options)),
    ...drawTargetNode(options),
  ]
}

/** Views for the cover, the section slides and the end. Each section zooms in on its topic. */
export const STRAND_VIEWS = {
  /** From kubectl to the visitor, with all labels. */
  whole: say => ({ shapes: drawWholeCluster({ say }) }),
  /** Without labels, for the audience to name the parts. */
  silent: say => ({ shapes: drawWholeCluster({ say, mute: true }) }),
  /** The talk's cover. */
  night: say => ({ shapes: drawCover(say) }),
  /** A user creates a Deployment, and the controllers act on it. */
  wish: say => ({
    shapes: [
      ...drawApiServer({ say, wide: true }, { etcd: false }),
      ...drawServerNameBetween({ say }),
      ...drawDeploymentCard({ say }),
      ...drawNewPodCard({ say }),
      ...drawArch('kubectl', { say }),
      ...drawArch('controllers', { say }),
    ],
    near: { point: [56, 34], at: [56, 34], scale: 1.32 },
  }),
  /** The control plane: controllers, scheduler, API server and etcd. */
  board: say => ({
    shapes: [
      ...drawApiServer({ say, wide: true }),
      ...drawServerNameBetween({ say }),
      ...drawDeploymentCard({ say }),
      ...drawPodCard({ say }),
      ...drawArch('controllers', { say }),
      ...drawArch('scheduler', { say }),
    ],
    near: { point: [178, 34], at: [56, 22], scale: 1.2 },
  }),
  /** The nodes, where a bound pod starts running. */
  nodes: say => ({
    shapes: [
      ...drawApiServer({ say, wide: true }, { etcd: false }),
      ...drawOtherNode({ say, closed: true }),
      ...drawTargetNode({ say, closed: true }),
    ],
    near: { point: [909, 278], at: [924, 44], scale: 1.45 },
  }),
  /** One node has lost power. */
  lost: say => ({
    shapes: [...drawApiServer({ say, wide: true }, { etcd: false }), ...drawOtherNode({ say }), ...drawLostNode()],
    near: { point: [909, 278], at: [924, 44], scale: 1.45 },
  }),
  /** The kubectl command. */
  prompt: say => ({
    shapes: [
      ...drawApiServer({ say }, { etcd: false }),
      ...drawDeploymentCard({ say }),
      ...drawArch('kubectl', { say }),
    ],
    typed: drawPrompt(),
    near: { point: [-204, 34], at: [56, 28], scale: 1.32 },
  }),
  /** One of many identical clusters. */
  many: say => ({ shapes: drawWholeCluster({ say, mute: true }), rows: [4, 2] }),
  /** The control loops, the API server and etcd, without labels. */
  loops: say => ({
    shapes: [
      ...drawApiServer({ say, mute: true }),
      ...drawDeploymentCard({ say, mute: true }),
      ...drawPodCard({ say, mute: true }),
      ...programs.flatMap(who => drawArch(who, { say, mute: true })),
    ],
  }),
} satisfies Record<string, (say: StrandLabels) => StrandView>

export type StrandViewName = keyof typeof STRAND_VIEWS
