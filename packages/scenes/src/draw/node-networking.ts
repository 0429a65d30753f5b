import type { Node } from '../frames/frame-parts.ts'
import type { ClusterStep } from './cluster-step.ts'
import type { PieceCanvas } from './internals/piece-canvas.ts'
import type { LayoutPreset } from './layout-presets.ts'
import type { Localized } from './localize.ts'
import type { Box } from './shapes.ts'
import { drawBadge } from './component-badges.ts'
import { isSentBy, listParticipants, toIdList } from './message-order.ts'
import { drawKernelRules, getEndpointsWidth, kernelHeights } from './node-outline.ts'
import { LABEL_SIZES, measureText } from './text-metrics.ts'

type Kernel = NonNullable<Localized<Node>['kernel']>

// Lengths are in px.
const KERNEL_TEXT = { left: 11, right: 9, paddingY: 8, gap: 10, narrowWidth: 68 }
const PROXY_BADGE = { left: 12, narrowLeft: 2, top: 7, width: 136, height: 30 }
/** Keeps the cross on a stopped badge's corner clear of a narrow node's wall. */
const CROSS_MARGIN = 16
/** In a narrow node, lines attach to this much of kube-proxy's badge, so that they pass beside the pod. */
const NARROW_ENDPOINT_WIDTH = 64

/** In a narrow node, kube-proxy is above the pod, and the kernel's rule is beside the line to the pod. */
export function hasNarrowNodes(preset: LayoutPreset): boolean {
  return preset.hasProxies === 'above'
}

export function getKernelHeight(preset: LayoutPreset): number {
  return hasNarrowNodes(preset) ? kernelHeights.narrow : kernelHeights.wide
}

/** Adds the Service rules in a node's kernel, if it shows any, and the kube-proxy that writes them. */
export function addNodeNetworking(canvas: PieceCanvas, node: Localized<Node>, nodeBox: Box, step: ClusterStep): void {
  if (!node.kernel) return

  const preset = step.layout.stage
  const id = `${node.id}/kernel`
  const name = step.translate({ key: 'scene.board.kernel' })
  const height = getKernelHeight(preset)
  const box = { ...nodeBox, y: nodeBox.y + nodeBox.h - height, h: height }

  const rules = drawKernelRules(id, name, node.kernel, box, getKernelHue(node.id, step), findChosenPod(id, step))
  canvas.add(rules, { sides: true })
  canvas.obstacles.push(getKernelTextBox(name, node.kernel, box, preset))

  if (preset.hasProxies) addKubeProxy(canvas, node, nodeBox, step)
}

/** The rules are highlighted while kube-proxy writes them or traffic passes through them. */
function getKernelHue(nodeId: string, { activeIds, messages }: ClusterStep): 'kube-proxy' | 'ink' | undefined {
  if (activeIds.includes(`${nodeId}/kube-proxy`)) return 'kube-proxy'

  const hasTraffic = messages.some(message => listParticipants(message).includes(`${nodeId}/kernel`))
  return hasTraffic ? 'ink' : undefined
}

/** The pod to which the kernel forwards a request in this step. */
function findChosenPod(kernelId: string, { messages }: ClusterStep): { id: string; isMissed: boolean } | undefined {
  const request = messages.find(message => isSentBy(message, kernelId))
  return request && { id: toIdList(request.to)[0]!, isMissed: request.failed === true }
}

function getKernelTextBox(name: string, { rule, to: backends }: Kernel, box: Box, preset: LayoutPreset): Box {
  const nameWidth = measureText(name, LABEL_SIZES.small, 500)
  const ruleWidth = backends ? getEndpointsWidth(backends.length) : measureText(rule, LABEL_SIZES.small, 700)
  const lineWidth = rule ? nameWidth + KERNEL_TEXT.gap + ruleWidth : nameWidth

  return {
    // Without a rule the name goes on the right, since visitors enter from the left.
    x: rule ? box.x + KERNEL_TEXT.left : box.x + box.w - KERNEL_TEXT.right - nameWidth,
    y: box.y + KERNEL_TEXT.paddingY,
    w: hasNarrowNodes(preset) ? KERNEL_TEXT.narrowWidth : lineWidth,
    h: box.h - 2 * KERNEL_TEXT.paddingY,
  }
}

function addKubeProxy(canvas: PieceCanvas, node: Localized<Node>, nodeBox: Box, step: ClusterStep): void {
  const id = `${node.id}/kube-proxy`
  const isNarrow = hasNarrowNodes(step.layout.stage)
  const isStopped = node.stopped?.includes('kube-proxy')
  const runningState = step.activeIds.includes(id) ? 'writes' : 'pale'

  const box = {
    x: nodeBox.x + (isNarrow ? PROXY_BADGE.narrowLeft : PROXY_BADGE.left),
    y: nodeBox.y + PROXY_BADGE.top,
    w: isNarrow && isStopped ? nodeBox.w - CROSS_MARGIN : PROXY_BADGE.width,
    h: PROXY_BADGE.height,
  }
  const badge = drawBadge('kube-proxy', ['kube-proxy'], box, { state: isStopped ? 'stopped' : runningState })

  canvas.add({ ...badge, id }, isNarrow ? { w: NARROW_ENDPOINT_WIDTH } : {})
}
