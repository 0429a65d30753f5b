import type { Translate } from '#client/translate'
import type { SceneLayout } from '#scenes/cluster-parts'
import type { FrameContent, SceneFrame } from '#scenes/frames'
import type { LocalizedFrame, RenderedPart, StepDrawing } from '#scenes/shapes'
import type { ComponentSwitch } from '../switches.ts'
import { drawCluster, gatherCards, gatherNodes, layOutWithStacking, MAX_NODES } from '#scenes/cluster-parts'
import { describeMessages, localize } from '#scenes/draw'
import { createCross, createRect, red, renderPiece } from '#scenes/shapes'
import { VIEW_SIZE } from '#scenes/size'
import { extendLayout, getInitialLayout } from './incremental-layout.ts'
import { layOutPortrait, renderPortraitApiServer, toPortraitFrame } from './portrait-layout.ts'

export interface RenderedCluster {
  drawing: StepDrawing
  size: { width: number; height: number }
}

/** Draws the current state of the cluster. */
export type ClusterRenderer = (
  content: FrameContent,
  switches: readonly ComponentSwitch[],
  index: number,
  /** After a seek, elements don't need to keep their positions. */
  hasSeeked?: boolean,
) => RenderedCluster

/** The overlay that marks the API server as stopped. */
function renderApiServerOutage({ apiServer: { x, y, w, h } }: SceneLayout): RenderedPart {
  return renderPiece(
    {
      id: 'api/off',
      x,
      y,
      w,
      h,
      shapes: [createRect(x, y, w, h, { r: 12, stroke: red, width: 3, dash: '9 6' }), ...createCross(x + 14, y + 3)],
    },
    0,
  )
}

/**
 * Creates a renderer that keeps elements where the original scene drew them. `isTall` selects the portrait layout.
 * `keepsServices` draws Services even if other cards must be stacked, because an exercise may be about one.
 */
export function createClusterRenderer(
  sceneFrames: readonly SceneFrame[],
  translate: Translate,
  isTall: boolean,
  keepsServices = false,
): ClusterRenderer {
  let sceneLayout: SceneLayout | undefined
  let lastLayout: SceneLayout | undefined
  const layOut = (localized: LocalizedFrame): { frame: LocalizedFrame; layout: SceneLayout; height: number } => {
    if (isTall) {
      const frame = toPortraitFrame(localized, keepsServices)
      return { frame, ...layOutPortrait(frame, translate) }
    }
    sceneLayout ??= getInitialLayout(sceneFrames, gatherCards([localized])[0]!, translate)
    const before = {
      ...sceneLayout,
      badges: lastLayout?.badges ?? sceneLayout.badges,
      cards: new Map([...(lastLayout?.cards ?? []), ...sceneLayout.cards]),
    }
    const known = new Set([...before.cards.keys(), ...before.nodes.keys()])
    const laid = layOutWithStacking(
      gatherNodes([localized], MAX_NODES, known),
      ([frame]) => extendLayout(before, frame!, translate, keepsServices),
      known,
    )
    return { ...laid, height: VIEW_SIZE.height }
  }
  return (content, switches, index, hasSeeked) => {
    lastLayout = hasSeeked ? undefined : lastLayout
    const { frame, layout, height } = layOut(localize({ index, time: 0, caption: '' as never, ...content }, translate))
    lastLayout = layout
    const { parts, lines } = drawCluster(frame, { ...layout, labelsKubelets: true }, translate)
    const isApiServerDown = switches.some(({ id, state }) => id === 'api-server' && state === 'off')
    return {
      drawing: {
        index,
        caption: '',
        altText: describeMessages(frame, translate),
        isPrinted: false,
        parts: [
          ...parts.map(part => (isTall && part.id === 'api' ? renderPortraitApiServer(layout, translate) : part)),
          ...(isApiServerDown ? [renderApiServerOutage(layout)] : []),
        ],
        lines,
      },
      size: { width: layout.apiServer.w, height },
    }
  }
}
