import type { Translate } from '../../../locales/translate.ts'
import type { Node } from '../../../scenes/board-parts.ts'
import type { Plan } from './plan.ts'
import type { Said } from './said.ts'
import type { Box } from './shapes.ts'
import type { Sent } from './turns.ts'
import type { End, Put } from './ways.ts'
import { podsIn } from './crowd.ts'
import { piece } from './drawing.ts'
import { widthOf } from './letters.ts'
import { memory } from './memory.ts'
import { kernel, kernelHeights, signsWidth, vessel } from './nodes.ts'
import { block } from './pods.ts'
import { box, cross, paper, red, words } from './shapes.ts'
import { sign } from './signs.ts'
import { idsOf } from './turns.ts'

interface Around {
  acting: readonly string[]
  sent: readonly Sent[]
  plan: Plan
  translate: Translate
  put: Put
  ends: Map<string, End>
  obstacles: Box[]
}

/**
 * A node with all that is in it:
 * the kernel's rules at its floor, kube-proxy, pods as processes or as blocks of their size.
 */
export function machine(
  node: Said<Node>,
  place: Box,
  { acting, sent, plan: { stage, unit, namesAll }, translate, put, ends, obstacles }: Around,
): void {
  const kubelet = `${node.id}/kubelet`
  const acts = acting.includes(node.id) || acting.includes(kubelet)
  const { x, y, w, h } = place
  // What the kernel says then stands beside the way to the pod.
  const isNarrow = stage.hasProxies === 'above'
  const kernelHeight = isNarrow ? kernelHeights.narrow : kernelHeights.wide
  if (node.kernel) {
    const proxyWrites = acting.includes(`${node.id}/kube-proxy`)
    const isMet = sent.some(({ from, to }) => [...idsOf(from), ...idsOf(to)].includes(`${node.id}/kernel`))
    const name = translate({ key: 'scene.board.kernel' })
    const nameWidth = widthOf(name, 18, 500)
    const { rule, to } = node.kernel
    const ruleWidth = to ? signsWidth(to.length) : widthOf(rule, 18, 700)
    // Without a rule it stands at the right, as visitors come in from the left.
    obstacles.push({
      x: rule ? x + 11 : x + w - 9 - nameWidth,
      y: y + h - kernelHeight + 8,
      w: isNarrow ? 68 : rule ? 10 + nameWidth + ruleWidth : nameWidth,
      h: kernelHeight - 16,
    })
    const way = sent.find(({ from }) => idsOf(from).includes(`${node.id}/kernel`))
    put(
      kernel(
        `${node.id}/kernel`,
        name,
        node.kernel,
        { x, y: y + h - kernelHeight, w, h: kernelHeight },
        proxyWrites ? 'kube-proxy' : isMet ? 'ink' : undefined,
        way && { id: idsOf(way.to)[0]!, isMissed: way.failed === true },
      ),
      { sides: true },
    )
    if (stage.hasProxies) {
      const state = node.stopped?.includes('kube-proxy') ? 'stopped' : proxyWrites ? 'writes' : 'pale'
      put(
        {
          ...sign(
            'kube-proxy',
            ['kube-proxy'],
            { x: x + (isNarrow ? 2 : 12), y: y + 7, w: 136, h: 30 },
            { state, ...(namesAll && { named: true }) },
          ),
          id: `${node.id}/kube-proxy`,
        },
        isNarrow ? { w: 64 } : {},
      )
    }
  }
  // A line runs in at the open top, down to what lies there.
  const filled
    = (node.capacity?.used?.cpu ?? 0) + (node.pods ?? []).reduce((sum, { asks }) => sum + (asks?.cpu ?? 0), 0)
  put(vessel(node, place, { acts, ...(unit && { unit }), nameLeft: stage.hasProxies !== undefined }), {
    ...place,
    depth: node.taint ? 0 : unit ? Math.max(0, h - filled * unit) : 5,
    hasWalls: !node.taint,
  })
  const nameWidth = widthOf(node.name ?? node.id) + 25
  obstacles.push({ x: stage.hasProxies ? x + 2 : x + (w - nameWidth) / 2, y: y + h + 8, w: nameWidth, h: 18 })
  // Its kubelet alone can be meant: the sign at its name.
  ends.set(kubelet, { x: x + (w - nameWidth) / 2 - 8, y: y + h + 5, w: nameWidth + 16, h: 25, sides: true })
  // Lines go round nodes: to the sign of a kubelet, and to the second row of them on a phone.
  // Between high nodes they keep away from the walls, so that none seems to belong to a node that it passes.
  if ((unit && stage.node.pitch) || sent.some(({ to }) => idsOf(to).some(id => id.endsWith('/kubelet'))))
    obstacles.push(unit && !stage.node.pitch ? { x: x - 12, y: y - 20, w: w + 24, h: h + 20 } : place)
  let top = y + h - (node.capacity?.used?.cpu ?? 0) * (unit ?? 0)
  const inside = isNarrow
    ? { x: x + w - 76, y: y + 40, w: 74 }
    : stage.hasProxies
      ? { x: x + 172, y, w: 100 }
      : { x: x + 2, y, w: w - 4 }
  const named = (node.pods ?? []).filter(({ asks }) => !unit || !asks)
  // Below the pod are the kernel's rules: why it doesn't serve stands beside it, or under the node's name.
  const why = stage.hasProxies ? named.find(({ reason }) => reason) : undefined
  if (why) {
    put(
      piece(
        `${why.id}/reason`,
        { x, y: isNarrow ? y + h + 30 : y + 44, w, h: 24 },
        [
          words(isNarrow ? x + w : x + 180, isNarrow ? y + h + 46 : y + 62, why.reason!, {
            anchor: 'end',
            weight: 650,
            fill: red,
          }),
        ],
        paper,
      ),
    )
  }
  const missed = sent.filter(({ failed }) => failed).flatMap(({ to }) => idsOf(to))
  const { pieces, places } = podsIn(
    node.id,
    why ? named.map(({ reason: _, ...pod }) => pod) : named,
    { ...inside, h: y + h - inside.y - (node.kernel ? kernelHeight : 0) },
    unit ? undefined : paper,
    missed,
  )
  pieces.forEach(one => put(one))
  places.forEach((box, pod) => ends.set(pod, box))
  for (const each of node.pods ?? []) {
    if (!unit || !each.asks)
      continue
    const height = each.asks.cpu * unit
    top -= height
    const isKeptOut = each.state === 'kept-out'
    put(block(each, { x, y: isKeptOut ? y - 10 - height : top, w, h: height }, stage.node.width < 140))
    // What stands out over the rim, or the lid on which it lies, is why.
    if (each.state === 'over') {
      put(
        piece(`${node.id}/over`, { x, y: top, w, h: y - top }, [
          box(x, top, w, y - top, { r: 3, stroke: red, width: 4 }),
          ...cross(x + w, top),
        ]),
      )
    }
    if (isKeptOut)
      put(piece(`${node.id}/lid`, { x: x + w - 4, y: y - 16, w: 22, h: 22 }, cross(x + w + 9, y - 5)))
  }
  if (unit && node.capacity?.shows)
    put(memory(node, place, unit, translate))
}
