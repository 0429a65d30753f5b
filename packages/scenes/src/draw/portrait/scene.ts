import type { Translate } from '#client/translate'
import type { SceneFrame } from '../../frames/frame.ts'
import type { LocalizedFrame, StepDrawing } from '../drawing-pieces.ts'
import type { PieceCanvas } from '../internals/piece-canvas.ts'
import { BASE_RENDERERS, drawChart } from '../charts/index.ts'
import { drawEtcdMembers } from '../internals/etcd-members.ts'
import { drawInternals } from '../internals/index.ts'
import { drawNodeDetail } from '../internals/node-detail.ts'
import { localize } from '../localize.ts'
import { describeFrame } from '../scene.ts'
import { drawPortraitCluster } from './cluster.ts'
import { logWidth, width } from './drawing-helpers.ts'
import { PORTRAIT_MEMBERS_LAYOUT } from './etcd-members.ts'
import { PORTRAIT_NODE_LAYOUT } from './node-detail.ts'
import { drawPortraitObjectCopies } from './object-copies.ts'
import { drawPortraitRequestStages } from './request-stages.ts'
import { drawPortraitRevisionLog, splitMessagesByRow } from './revision-log.ts'
import { drawPortraitWatchFanout } from './watch-fanout.ts'

/** A scene drawn for a portrait phone, and its size in px. */
export interface PortraitScene {
  drawings: StepDrawing[]
  size: [width: number, height: number]
}

/** Draws a scene for a portrait phone, stacking what a slide shows side by side. */
export function drawPortraitFrames(
  frames: readonly SceneFrame[],
  translate: Translate,
  renderers = BASE_RENDERERS,
): PortraitScene {
  const localized = frames.map((frame): LocalizedFrame => localize(frame, translate))
  const context = { frames: localized, translate, renderers }
  const viewWidth = frames.some(({ inside }) => inside?.program === 'members' || inside?.program === 'tape')
    ? logWidth
    : width
  const cluster = drawPortraitCluster(
    frames.filter(({ inside, chart }) => !inside && !chart),
    translate,
  )
  const inner = localized
    .filter(({ inside, chart }) => inside || chart)
    .map((frame): StepDrawing => ({
      index: frame.index,
      caption: frame.caption,
      altText: describeFrame(frame, context),
      isPrinted: false,
      ...(frame.chart
        ? drawChart(frame, context, viewWidth)
        : drawInternals(frame.inside?.program === 'tape' ? splitMessagesByRow(frame) : frame, localized, translate, {
            arrange: layOutPortraitInternals,
            width: viewWidth,
          })),
    }))
  const bottom = Math.max(0, ...inner.flatMap(({ parts }) => parts.map(({ y, h }) => y + h)))
  return {
    drawings: [...cluster.drawings, ...inner].sort((a, b) => a.index - b.index),
    size: [viewWidth, Math.ceil(Math.max(cluster.height, bottom && bottom + 2))],
  }
}

function layOutPortraitInternals(
  inside: NonNullable<LocalizedFrame['inside']>,
  frame: LocalizedFrame,
  frames: readonly LocalizedFrame[],
  translate: Translate,
): PieceCanvas {
  switch (inside.program) {
    case 'tape':
      return drawPortraitRevisionLog(inside, frame, frames, translate)
    case 'members':
      return drawEtcdMembers(inside, frame, frames, translate, PORTRAIT_MEMBERS_LAYOUT)
    case 'gates':
      return drawPortraitRequestStages(inside, frame, frames, translate)
    case 'copies':
      return drawPortraitObjectCopies(inside, frame, frames, translate)
    case 'fanout':
      return drawPortraitWatchFanout(inside, frame, frames, translate)
    case 'machine':
      return drawNodeDetail(inside, frame, frames, translate, PORTRAIT_NODE_LAYOUT)
  }
}
