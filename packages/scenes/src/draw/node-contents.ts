import type { Node, Pod } from '../frames/frame-parts.ts'
import type { ClusterStep } from './cluster-step.ts'
import type { Piece } from './drawing-pieces.ts'
import type { Endpoint } from './edge-routing.ts'
import type { PieceCanvas } from './internals/piece-canvas.ts'
import type { LayoutPreset } from './layout-presets.ts'
import type { SceneLayout } from './layout.ts'
import type { Localized } from './localize.ts'
import type { Box } from './shapes.ts'
import { createPiece } from './drawing-pieces.ts'
import { getPodArea } from './layout.ts'
import { isSentToKubelet, toIdList } from './message-order.ts'
import { addNodeNetworking, getKernelHeight, hasNarrowNodes } from './node-networking.ts'
import { drawNodeOutline } from './node-outline.ts'
import { drawNodePods } from './node-pods.ts'
import { drawPodBlock } from './pods.ts'
import { createText, paper, red } from './shapes.ts'
import { measureText } from './text-metrics.ts'

// Lengths are in px.
const WALL_WIDTH = 2
/** The kubelet's symbol before a node's name, with its gap. */
const SYMBOL_WIDTH = 25
/** How far a line enters a node that doesn't show its capacity. */
const DEFAULT_LINE_DEPTH = 5
/** A line that passes closer to a tall node seems to belong to it. */
const CLEARANCE = { side: 12, top: 20 }
/** In a narrow node, pods are on the right, below kube-proxy. */
const NARROW_POD_AREA = { top: 40, width: 74 }
/** In narrower nodes, the blocks of running pods are paler. */
const WIDE_NODE_WIDTH = 140

/** Draws a node with its kernel rules, kube-proxy and pods, as hexagons or as blocks sized by their requests. */
export function drawNodeWithContents(canvas: PieceCanvas, node: Localized<Node>, box: Box, step: ClusterStep): void {
  addNodeNetworking(canvas, node, box, step)
  addOutline(canvas, node, box, step)

  reserveName(canvas, node, box, step.layout.stage)
  reserveBody(canvas, box, step)

  addFixedSizePods(canvas, node, box, step)
  addResourceRequests(canvas, node, box, step)
}

function addOutline(canvas: PieceCanvas, node: Localized<Node>, box: Box, { layout, activeIds }: ClusterStep): void {
  const isActive = activeIds.includes(node.id) || activeIds.includes(`${node.id}/kubelet`)
  const isIdle = !isActive && node.state !== 'stopped'

  const outline = drawNodeOutline(node, box, {
    acts: isActive,
    unit: layout.unit,
    // On a phone, visitors reach the kernel beside the name, which leaves no room for an idle kubelet's symbol.
    hasBareName: isIdle && Boolean(layout.isPortrait && node.kernel),
    nameLeft: layout.stage.hasProxies !== undefined,
  })

  canvas.add(outline, getNodeEndpoint(node, box, layout))
}

/** A line enters through a node's open top and ends at its contents. A taint closes the top. */
function getNodeEndpoint(node: Localized<Node>, box: Box, { stage, unit }: SceneLayout): Endpoint {
  // The kubelet's lines start above the pods, so that they don't seem to come from kube-proxy.
  const area = stage.hasProxies === 'beside' ? getPodArea(box) : box
  if (node.taint) return { ...area, depth: 0, hasWalls: false }

  const depth = unit ? Math.max(0, box.h - getRequestedCpu(node) * unit) : DEFAULT_LINE_DEPTH
  return { ...area, depth, hasWalls: true }
}

function getRequestedCpu(node: Localized<Node>): number {
  return (node.pods ?? []).reduce((sum, pod) => sum + (pod.asks?.cpu ?? 0), 0)
}

/** Keeps lines off the name below a node. Only messages to its kubelet end there. */
function reserveName(canvas: PieceCanvas, node: Localized<Node>, box: Box, preset: LayoutPreset): void {
  const width = measureText(node.name ?? node.id) + SYMBOL_WIDTH
  const centredLeft = box.x + (box.w - width) / 2
  const left = preset.hasProxies ? box.x + WALL_WIDTH : centredLeft
  const bottom = box.y + box.h

  canvas.obstacles.push({ x: left, y: bottom + 8, w: width, h: 18 })
  canvas.ends.set(`${node.id}/kubelet`, { x: centredLeft - 8, y: bottom + 5, w: width + 16, h: 25, sides: true })
}

/** Routes lines around a node if they must reach something below it: a kubelet, or a phone's second row. */
function reserveBody(canvas: PieceCanvas, box: Box, { layout, messages }: ClusterStep): void {
  const isTall = Boolean(layout.unit)

  if (isTall && layout.stage.node.pitch) canvas.obstacles.push(box)
  else if (messages.some(isSentToKubelet)) canvas.obstacles.push(isTall ? addClearance(box) : box)
}

function addClearance({ x, y, w, h }: Box): Box {
  return { x: x - CLEARANCE.side, y: y - CLEARANCE.top, w: w + 2 * CLEARANCE.side, h: h + CLEARANCE.top }
}

/** Adds the pods whose size doesn't show their requests. */
function addFixedSizePods(canvas: PieceCanvas, node: Localized<Node>, box: Box, step: ClusterStep): void {
  const { stage: preset, unit } = step.layout
  let pods = (node.pods ?? []).filter(pod => !unit || !pod.asks)

  // The kernel's rules take the space below a pod, where it would show its own failure reason.
  const failingPod = pods.find(pod => pod.reason)
  if (failingPod && preset.hasProxies) {
    canvas.add(drawFailureReason(failingPod, box, preset))
    pods = pods.map(pod => ({ ...pod, reason: undefined }))
  }

  const background = unit ? undefined : paper
  const unreachableIds = step.messages.filter(message => message.failed).flatMap(message => toIdList(message.to))
  const { pieces, places } = drawNodePods(node.id, pods, getInterior(node, box, preset), background, unreachableIds)

  for (const piece of pieces) canvas.add(piece)
  for (const [podId, podBox] of places) canvas.ends.set(podId, podBox)
}

/** The part of a node that kube-proxy and the kernel's rules leave for pods. */
function getInterior(node: Localized<Node>, box: Box, preset: LayoutPreset): Box {
  const isNarrow = hasNarrowNodes(preset)
  const y = isNarrow ? box.y + NARROW_POD_AREA.top : box.y
  const h = box.y + box.h - y - (node.kernel ? getKernelHeight(preset) : 0)

  if (isNarrow) return { x: box.x + box.w - (NARROW_POD_AREA.width + WALL_WIDTH), y, w: NARROW_POD_AREA.width, h }
  if (preset.hasProxies) return { ...getPodArea(box), h }
  return { x: box.x + WALL_WIDTH, y, w: box.w - 2 * WALL_WIDTH, h }
}

function drawFailureReason({ id, reason = '' }: Localized<Pod>, { x, y, w, h }: Box, preset: LayoutPreset): Piece {
  const belowName = { top: y + h + 30, baseline: y + h + 46, right: x + w }
  const besidePod = { top: y + 44, baseline: y + 62, right: x + 180 }
  const { top, baseline, right } = hasNarrowNodes(preset) ? belowName : besidePod

  const text = createText(right, baseline, reason, { anchor: 'end', weight: 650, fill: red })
  return createPiece(`${id}/reason`, { x, y: top, w, h: 24 }, [text], paper)
}

/** If node heights show capacity, stacks the pods as blocks that are as tall as their CPU requests. */
function addResourceRequests(canvas: PieceCanvas, node: Localized<Node>, box: Box, step: ClusterStep): void {
  const { stage: preset, unit: pxPerCpu } = step.layout
  if (!pxPerCpu) return

  let stackTop = box.y + box.h

  for (const pod of node.pods ?? []) {
    if (!pod.asks) continue

    const height = pod.asks.cpu * pxPerCpu
    stackTop -= height

    canvas.add(drawPodBlock(pod, { ...box, y: stackTop, h: height }, preset.node.width < WIDE_NODE_WIDTH))
  }
}
