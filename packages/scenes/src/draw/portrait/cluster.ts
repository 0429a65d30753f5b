import type { Translate } from '#client/translate'
import type { SceneFrame } from '../../frames/frame.ts'
import type { Writer } from '../../frames/program-by-writer.ts'
import type { LocalizedFrame, RenderedPart, StepDrawing } from '../drawing-pieces.ts'
import type { Box } from '../shapes.ts'
import { writers } from '../../frames/program-by-writer.ts'
import { drawCluster } from '../cluster.ts'
import { renderPiece } from '../drawing-pieces.ts'
import { localize } from '../localize.ts'
import { assignTurns, listActiveIds, toIdList } from '../message-order.ts'
import { dedupeVerbLabels, describeMessages } from '../scene.ts'
import { apiServerFill, createRect, createSymbol, createText, getColour } from '../shapes.ts'
import { gatherNodes, layOutWithStacking } from '../stack-overflowing-items.ts'
import { measureText } from '../text-metrics.ts'
import { width, wrapName } from './drawing-helpers.ts'
import { layOutPortraitScene, tag } from './layout.ts'
import { getMaxNodes } from './node-layout.ts'
import { createExtrasRenderer } from './optional-elements.ts'

/** All controllers share one badge, named after the active one. */
const toBadgeId = (id: string) => (writers[id as Writer] === 'kube-controller-manager' ? 'kube-controller-manager' : id)

function mergeControllers(frame: LocalizedFrame): LocalizedFrame {
  const actors = new Map(
    (frame.actors ?? []).map(({ id, state }) => [toBadgeId(id), { id: toBadgeId(id) as Writer, state }]),
  )

  return {
    ...frame,
    actors: [...actors.values()],
    ...(frame.messages && {
      messages: frame.messages.map(message => ({
        ...message,
        from: toIdList(message.from).map(toBadgeId),
        to: toIdList(message.to).map(toBadgeId),
      })),
    }),
  }
}

/** Draws the API server with its name on a tag below. */
function drawTaggedApiServer({ x, y, w, h }: Box, place: Box, translate: Translate): RenderedPart {
  const hue = getColour('kube-apiserver')
  const on = getColour('kube-apiserver', 'on')
  const name = translate({ key: 'scene.board.name' })
  return renderPiece(
    {
      id: 'api',
      x,
      y,
      w,
      h: h + tag.height,
      shapes: [
        createRect(x, y, w, h, { r: 12, fill: apiServerFill, stroke: hue, width: 1.5 }),
        createRect(place.x, y + h, place.w, tag.height, { r: 6, fill: hue }),
        ...(place.w < getTagWidths(translate).w
          ? [createText(place.x + place.w / 2, y + h + 20, name, { anchor: 'middle', fill: on, weight: 650 })]
          : [
              createSymbol('kube-apiserver', place.x + 10, y + h + 5, 17, on),
              createText(place.x + 32, y + h + 20, name, { fill: on, weight: 650 }),
            ]),
      ],
    },
    0,
  )
}

/** With and without the API server's symbol. */
function getTagWidths(translate: Translate): { w: number; bare: number } {
  const name = measureText(translate({ key: 'scene.board.name' }))
  return { w: Math.max(tag.width, name + 42), bare: Math.ceil(name) + 16 }
}

/** Draws cluster steps from top to bottom: components, rows of objects, nodes and external elements. */
export function drawPortraitCluster(
  frames: readonly SceneFrame[],
  translate: Translate,
): { drawings: StepDrawing[]; height: number } {
  if (!frames.length) return { drawings: [], height: 0 }
  const localized = dedupeVerbLabels(frames.map(frame => mergeControllers(localize(frame, translate))))
  const stacked = layOutWithStacking(gatherNodes(localized, getMaxNodes(localized)), all =>
    layOutPortraitScene(all, { tag: getTagWidths(translate), translate }),
  )
  const { layout, places, height } = stacked
  const drawings = stacked.frames.map((frame, at): StepDrawing => {
    const sent = assignTurns(frames[at]!.messages as LocalizedFrame['messages'])
    const acting = listActiveIds(sent).findLast(
      id => toBadgeId(id) === 'kube-controller-manager' && id !== 'kube-controller-manager',
    )
    const badges = new Map(
      [...layout.badges].map(([id, badge]) => {
        const name = translate({ key: `scene.writer.${id === 'kube-controller-manager' && acting ? acting : id}` })
        return [id, { ...badge, lines: wrapName(name, layout.stage.badge.height > 44) }] as const
      }),
    )
    const { parts, lines } = drawCluster(frame, { ...layout, badges }, translate, createExtrasRenderer(places), width)
    return {
      index: frame.index,
      caption: frame.caption,
      altText: describeMessages(frame, translate),
      isPrinted: false,
      parts: parts.map(part =>
        part.id === 'api' ? drawTaggedApiServer(layout.apiServer, places.tag, translate) : part,
      ),
      lines,
    }
  })
  return { drawings, height }
}
