import type { Translate } from '../../../locales/translate.ts'
import type { Node } from '../../scenes/frame-parts.ts'
import type { AddPiece, Endpoint } from './edge-routing.ts'
import type { SceneLayout } from './layout.ts'
import type { Localized } from './localize.ts'
import type { TimedMessage } from './message-order.ts'
import type { Box } from './shapes.ts'
import { drawNodeMemory } from '../../compat/index.ts'
import { drawBadge } from './component-badges.ts'
import { createPiece } from './drawing-pieces.ts'
import { getPodArea } from './layout.ts'
import { toIdList } from './message-order.ts'
import { drawKernelRules, drawNodeOutline, getEndpointsWidth, kernelHeights } from './node-outline.ts'
import { drawNodePods } from './node-pods.ts'
import { drawPodBlock } from './pods.ts'
import { createCross, createRect, createText, paper, red } from './shapes.ts'
import { measureText } from './text-metrics.ts'

interface NodeContext {
  acting: readonly string[]
  sent: readonly TimedMessage[]
  layout: SceneLayout
  translate: Translate
  put: AddPiece
  ends: Map<string, Endpoint>
  obstacles: Box[]
}

/** Draws a node with its kernel rules, kube-proxy and pods, as hexagons or as blocks sized by their requests. */
export function drawNodeWithContents(
  node: Localized<Node>,
  place: Box,
  { acting, sent, layout: { stage, unit, isPortrait }, translate, put, ends, obstacles }: NodeContext,
): void {
  const kubelet = `${node.id}/kubelet`
  const acts = acting.includes(node.id) || acting.includes(kubelet)
  const { x, y, w, h } = place
  // In the narrow layout, the kernel's rule sits beside the line to the pod.
  const isNarrow = stage.hasProxies === 'above'
  const kernelHeight = isNarrow ? kernelHeights.narrow : kernelHeights.wide
  if (node.kernel) {
    const proxyWrites = acting.includes(`${node.id}/kube-proxy`)
    const isInvolved = sent.some(({ from, to }) => [...toIdList(from), ...toIdList(to)].includes(`${node.id}/kernel`))
    const name = translate({ key: 'scene.board.kernel' })
    const nameWidth = measureText(name, 18, 500)
    const { rule, to } = node.kernel
    const ruleWidth = to ? getEndpointsWidth(to.length) : measureText(rule, 18, 700)
    // Without a rule the label goes on the right, since visitors enter from the left.
    obstacles.push({
      x: rule ? x + 11 : x + w - 9 - nameWidth,
      y: y + h - kernelHeight + 8,
      w: isNarrow ? 68 : rule ? 10 + nameWidth + ruleWidth : nameWidth,
      h: kernelHeight - 16,
    })
    const outgoing = sent.find(({ from }) => toIdList(from).includes(`${node.id}/kernel`))
    put(
      drawKernelRules(
        `${node.id}/kernel`,
        name,
        node.kernel,
        { x, y: y + h - kernelHeight, w, h: kernelHeight },
        proxyWrites ? 'kube-proxy' : isInvolved ? 'ink' : undefined,
        outgoing && { id: toIdList(outgoing.to)[0]!, isMissed: outgoing.failed === true },
      ),
      { sides: true },
    )
    if (stage.hasProxies) {
      const state = node.stopped?.includes('kube-proxy') ? 'stopped' : proxyWrites ? 'writes' : 'pale'
      // The cross on a stopped badge's corner must stay clear of the node's wall.
      const badgeWidth = isNarrow && state === 'stopped' ? w - 16 : 136
      put(
        {
          ...drawBadge(
            'kube-proxy',
            ['kube-proxy'],
            { x: x + (isNarrow ? 2 : 12), y: y + 7, w: badgeWidth, h: 30 },
            { state },
          ),
          id: `${node.id}/kube-proxy`,
        },
        isNarrow ? { w: 64 } : {},
      )
    }
  }
  // On a phone, visitors reach the kernel beside the name, which leaves no room for an idle kubelet's symbol.
  const hasBareName = Boolean(isPortrait && node.kernel) && !acts && node.state !== 'stopped'
  // A line enters through the open top and ends at the contents.
  const filled =
    (node.capacity?.used?.cpu ?? 0) + (node.pods ?? []).reduce((sum, { asks }) => sum + (asks?.cpu ?? 0), 0)
  put(drawNodeOutline(node, place, { acts, unit, hasBareName, nameLeft: stage.hasProxies !== undefined }), {
    // The kubelet's lines start above the pods, so that they don't seem to come from kube-proxy.
    ...(stage.hasProxies === 'beside' ? getPodArea(place) : place),
    depth: node.taint ? 0 : unit ? Math.max(0, h - filled * unit) : 5,
    hasWalls: !node.taint,
  })
  const nameWidth = measureText(node.name ?? node.id) + 25
  obstacles.push({ x: stage.hasProxies ? x + 2 : x + (w - nameWidth) / 2, y: y + h + 8, w: nameWidth, h: 18 })
  // A message to the kubelet ends at the symbol beside the node's name.
  ends.set(kubelet, { x: x + (w - nameWidth) / 2 - 8, y: y + h + 5, w: nameWidth + 16, h: 25, sides: true })
  // Route lines around nodes to reach a kubelet's symbol or a phone's second row. Keep them clear of tall nodes, so
  // that they don't seem to belong to one.
  if ((unit && stage.node.pitch) || sent.some(({ to }) => toIdList(to).some(id => id.endsWith('/kubelet'))))
    obstacles.push(unit && !stage.node.pitch ? { x: x - 12, y: y - 20, w: w + 24, h: h + 20 } : place)
  let top = y + h - (node.capacity?.used?.cpu ?? 0) * (unit ?? 0)
  const inside = isNarrow
    ? { x: x + w - 76, y: y + 40, w: 74 }
    : stage.hasProxies
      ? getPodArea(place)
      : { x: x + 2, y, w: w - 4 }
  const named = (node.pods ?? []).filter(({ asks }) => !unit || !asks)
  // The kernel's rules are below the pod, so its failure reason goes beside it or under the node's name.
  const podWithReason = stage.hasProxies ? named.find(({ reason }) => reason) : undefined
  if (podWithReason) {
    put(
      createPiece(
        `${podWithReason.id}/reason`,
        { x, y: isNarrow ? y + h + 30 : y + 44, w, h: 24 },
        [
          createText(isNarrow ? x + w : x + 180, isNarrow ? y + h + 46 : y + 62, podWithReason.reason!, {
            anchor: 'end',
            weight: 650,
            fill: red,
          }),
        ],
        paper,
      ),
    )
  }
  const missed = sent.filter(({ failed }) => failed).flatMap(({ to }) => toIdList(to))
  const { pieces, places } = drawNodePods(
    node.id,
    podWithReason ? named.map(({ reason: _, ...pod }) => pod) : named,
    { ...inside, h: y + h - inside.y - (node.kernel ? kernelHeight : 0) },
    unit ? undefined : paper,
    missed,
  )
  pieces.forEach(one => put(one))
  places.forEach((box, pod) => ends.set(pod, box))
  for (const each of node.pods ?? []) {
    if (!unit || !each.asks) continue
    const height = each.asks.cpu * unit
    top -= height
    const isKeptOut = each.state === 'kept-out'
    put(drawPodBlock(each, { x, y: isKeptOut ? y - 10 - height : top, w, h: height }, stage.node.width < 140))
    // Mark the cause: the part above the node's capacity, or the taint.
    if (each.state === 'over') {
      put(
        createPiece(`${node.id}/over`, { x, y: top, w, h: y - top }, [
          createRect(x, top, w, y - top, { r: 3, stroke: red, width: 4 }),
          ...createCross(x + w, top),
        ]),
      )
    }
    if (isKeptOut)
      put(createPiece(`${node.id}/lid`, { x: x + w - 4, y: y - 16, w: 22, h: 22 }, createCross(x + w + 9, y - 5)))
  }
  if (unit && node.capacity?.shows) put(drawNodeMemory(node, place, unit, translate))
}
