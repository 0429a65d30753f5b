/** Renders the illustrations' portrait layouts, for phones. */
import type { IllustrationFrame } from '#kubernetes/drawing'
import { h } from 'vue'
import { renderToString } from 'vue/server-renderer'
import { escapeHtml, IllustrationSvg } from '#kubernetes/drawing'
import { PORTRAIT_SIZE as SIX_PICTURES_SIZE } from './illustrations/six-pictures.ts'

type ViewBox = readonly [x: number, y: number, width: number, height: number]

const RE_FONT_SIZE = /(?<= font-size=")[\d.]+/g

/** The space for an illustration on a 360 × 640 phone, and the smallest text there with a margin for rounding, in px. */
const PHONE = { width: 352, height: 410, fontSize: 12.02 }

/** The area that contains all steps, by component. */
export const PORTRAIT_VIEW_BOXES: Readonly<Record<string, ViewBox>> = {
  BareMetal: [-2, 0, 624, 684],
  CloudControllers: [-18, 16, 652, 668],
  ClusterInfo: [0, 30, 560, 400],
  ControlLoop: [-2, 18, 564, 596],
  ControlPlaneOutage: [0, -90, 612, 522],
  EtcdKeys: [192, -116, 678, 504],
  EtcdQuorum: [0, 16, 632, 684],
  ExamOverview: [-2, 0, 540, 692],
  ExamPaths: [286, -274, 584, 660],
  FirstCard: [-2, -30, 576, 542],
  FiveChecks: [0, 0, 560, 740],
  FourWords: [-48, 38, 506, 722],
  LandscapeLayers: [-2, 18, 608, 520],
  NodeJars: [-2, -32, 610, 452],
  OrderOrGoal: [-28, -24, 464, 838],
  PodStartup: [204, -184, 666, 660],
  PowerCut: [-6, 30, 580, 550],
  SameDoor: [-8, 0, 624, 420],
  ServiceAddress: [-2, 10, 610, 646],
  SixPictures: [0, 0, ...SIX_PICTURES_SIZE],
  StaticPods: [302, -254, 568, 634],
  Street: [-8, -16, 610, 634],
  ThenAndNow: [-2, 0, 614, 452],
  UsageOrRequests: [-10, 26, 410, 724],
  WhoRunsWhat: [-2, 20, 644, 510],
  WorkerNode: [0, -112, 612, 614],
  WrongChain: [0, -4, 554, 712],
}

/** Raises the labels that a small phone would show too small. The portrait layouts leave room for that. */
export function enlargeSmallText(svg: string, width: number, height: number): string {
  const scale = Math.min(PHONE.width / width, PHONE.height / height)
  const minSize = Math.ceil((10 * PHONE.fontSize) / scale) / 10
  // Hinting would widen small labels beyond their boxes.
  const style = `font-size:${minSize}px;text-rendering:geometricPrecision`

  return svg
    .replace(RE_FONT_SIZE, size => String(Math.max(Number(size), minSize)))
    .replace(' viewBox=', ` style="${style}" viewBox=`)
}

export async function renderPortrait(
  component: string,
  frame: IllustrationFrame,
  isNight: boolean,
): Promise<string | undefined> {
  const viewBox = PORTRAIT_VIEW_BOXES[component]
  if (!viewBox) return undefined

  const [, , width, height] = viewBox
  const svg = await renderToString(
    h(IllustrationSvg, {
      frame,
      xmlns: 'http://www.w3.org/2000/svg',
      class: { night: isNight },
      viewBox: viewBox.join(' '),
      width,
      height,
    }),
  )
  return enlargeSmallText(svg, width, height).replace(
    '>',
    () => `><title>${escapeHtml(frame.altText ?? frame.caption ?? '')}</title>`,
  )
}
