import type { Translate } from '#client/translate'
import type { SceneLayout } from '#scenes/cluster-parts'
import type { FrameContent, SceneFrame } from '#scenes/frames'
import type { Box, LocalizedFrame, RenderedPart, StepDrawing } from '#scenes/shapes'
import type { ComponentSwitch } from '../switches.ts'
import { drawCluster, gatherCards, gatherNodes, layOutWithStacking, MAX_NODES } from '#scenes/cluster-parts'
import { describeMessages, localize } from '#scenes/draw'
import { isWriter } from '#scenes/frames'
import { createCross, createRect, red, renderPiece } from '#scenes/shapes'
import { VIEW_SIZE } from '#scenes/size'
import { extendLayout, getInitialLayout } from './incremental-layout.ts'
import { layOutPortrait, renderPortraitApiServer, toPortraitFrame } from './portrait-layout.ts'

/** Where earlier changes have left the badges and cards. It decides which of them a crowded view draws. */
export interface Placement {
  badges: [id: string, badge: { place: Box; lines: readonly string[] }][]
  cards: [id: string, box: Box][]
}

export interface RenderedCluster {
  drawing: StepDrawing
  size: { width: number; height: number }
  /** The placement that the drawing started from. A portrait layout has none. */
  placement?: Placement | undefined
}

interface LaidOutFrame {
  frame: LocalizedFrame
  layout: SceneLayout
  height: number
  placement?: Placement
}

/** Draws the current state of the cluster. */
export type ClusterRenderer = (
  content: FrameContent,
  switches: readonly ComponentSwitch[],
  index: number,
  /** After a seek, elements don't need to keep their positions. */
  hasSeeked?: boolean,
  /** Another window's placement, so that both draw the same. */
  sharedPlacement?: Placement,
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

  function layOut(localized: LocalizedFrame, sharedPlacement?: Placement): LaidOutFrame {
    if (isTall) {
      const frame = toPortraitFrame(localized, keepsServices)
      return { frame, ...layOutPortrait(frame, translate) }
    }
    sceneLayout ??= getInitialLayout(sceneFrames, gatherCards([localized])[0]!, translate)
    const placement = sharedPlacement ?? {
      badges: [...(lastLayout ?? sceneLayout).badges],
      cards: [...(lastLayout?.cards ?? [])],
    }
    const before = {
      ...sceneLayout,
      badges: new Map(placement.badges.flatMap(([id, badge]) => (isWriter(id) ? [[id, badge] as const] : []))),
      cards: new Map([...placement.cards, ...sceneLayout.cards]),
    }
    const known = new Set([...before.cards.keys(), ...before.nodes.keys()])
    const laid = layOutWithStacking(
      gatherNodes([localized], MAX_NODES, known),
      ([frame]) => extendLayout(before, frame!, translate, keepsServices),
      known,
    )
    return { ...laid, height: VIEW_SIZE.height, placement }
  }

  return (content, switches, index, hasSeeked, sharedPlacement) => {
    lastLayout = hasSeeked ? undefined : lastLayout
    const localized = localize({ index, time: 0, caption: '' as never, ...content }, translate)
    const { frame, layout, height, placement } = layOut(localized, sharedPlacement)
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
      placement,
    }
  }
}
