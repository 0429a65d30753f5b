import type { Translate } from '../../../locales/translate.ts'
import type { Card } from '../../../scenes/board-parts.ts'
import type { Writer } from '../../../scenes/writers.ts'
import type { Frame, Line, Part, Piece } from './drawing.ts'
import type { Extras } from './extras.ts'
import type { Plan } from './plan.ts'
import type { Said } from './said.ts'
import type { Box, Hue } from './shapes.ts'
import type { Sent } from './turns.ts'
import type { End, Link, Put } from './ways.ts'
import { asksWidth, card, cardHeight } from './cards.ts'
import { partsOf, piece } from './drawing.ts'
import { extrasOf } from './extras.ts'
import { hueOfMessage, line, wordWidth } from './lines.ts'
import { machine } from './machine.ts'
import { verdicts } from './nodes.ts'
import { pod, podRadius } from './pods.ts'
import { routeAll } from './route.ts'
import { boardFill, box, hueOf, nameLines, paper, symbol, words } from './shapes.ts'
import { sign, signWidth } from './signs.ts'
import { picture } from './size.ts'
import { actingIn, hueFrom, idsOf, inTurns, turnOf } from './turns.ts'

/** Middles of pods that hang under cards, px from the top. */
const hangingAt = 293

/** Everything in the picture of a step but its lines, and where lines may begin and end. */
export interface Setting { pieces: Piece[], ends: Map<string, End>, obstacles: Box[] }

/** The cluster in one step: who works, the board with its cards, the nodes; and what was sent between them. */
export function cluster(
  frame: Frame,
  plan: Plan,
  translate: Translate,
  extras: Extras = extrasOf,
  width: number = picture.width,
): { parts: Part[], lines: Line[] } {
  const sent = inTurns(frame.messages)
  const acting = actingIn(sent)
  const setting: Setting = { pieces: [boardOf(plan)], ends: new Map(), obstacles: [] }
  const { pieces, ends, obstacles } = setting
  const put: Put = (one, end = {}) => {
    pieces.push(one)
    ends.set(one.id, { x: one.x, y: one.y, w: one.w, h: one.h, ...end })
  }

  // Lines to a kubelet go down from a card; others may leave its side where signs stand on the board's edge.
  const isKubelet = sent.some(({ to }) => idsOf(to).some(id => id.endsWith('/kubelet')))
  const onBoard = { sides: plan.stage.sign.onEdge === true && !isKubelet }
  // A card that has gone can still have been the cause.
  plan.cards.forEach((place, id) => ends.set(id, { ...place, ...onBoard }))
  const isIdle = idleIn(frame, plan)
  for (const one of frame.cards ?? []) {
    const place = plan.cards.get(one.id)!
    put(
      {
        ...card(one, place, place.h === cardHeight.flat, {
          ...(plan.unit && { unit: plan.unit }),
          isIdle: isIdle(one),
        }),
        ground: boardFill,
      },
      { ...onBoard, ...(one.asks && { foot: place.w - asksWidth }) },
    )
    obstacles.push(place)
    one.pods?.forEach((each, _, { length }) =>
      put({
        ...pod(each, plan.hanging.get(each.id)!, plan.hangingAt ?? hangingAt),
        ...(length === 1 && !plan.unit && { ground: paper }),
      }))
  }
  for (const node of frame.nodes ?? [])
    machine(node, plan.nodes.get(node.id)!, { acting, sent, plan, translate, put, ends, obstacles })
  pieces.push(...verdicts(frame.nodes ?? [], plan.nodes))
  // Pods that hang under cards have no node: the kubelet that asks one stands beside it.
  const asked = sent.find(({ from }) => idsOf(from).includes('kubelet') && !plan.signs.has('kubelet'))
  if (asked) {
    const name = translate({ key: 'scene.writer.kubelet' })
    const pod = plan.hanging.get(idsOf(asked.to)[0]!)! + podRadius
    const x = pod + wordWidth(asked.word ?? '') + 44
    // On a phone its question stands below its name.
    const isTight = x + signWidth([name]) > width
    const lines = isTight ? [name, asked.word ?? ''] : [name]
    const [w, h] = [signWidth(lines), isTight ? 44 : 34]
    if (isTight)
      asked.word = ''
    put(
      sign(
        'kubelet',
        lines,
        { x: isTight ? width - w : x, y: (plan.hangingAt ?? hangingAt) - h / 2, w, h },
        { state: 'writes' },
      ),
      { sides: true },
    )
  }
  const speakers = acting.filter(id => plan.signs.has(id as Writer))
  for (const { id, state: own, says } of frame.actors ?? []) {
    const { place, lines } = plan.signs.get(id)!
    const state = own === 'stopped'
      ? own
      : own === 'works' || id === speakers.at(-1)
        ? 'writes'
        : speakers.includes(id)
          ? 'was'
          : 'pale'
    const isHeard = says !== undefined && (state === 'writes' || state === 'was')
    const one = sign(id, isHeard ? [lines.join(' '), says] : lines, place, {
      state,
      boxed: plan.stage.sign.onEdge === true,
      says: isHeard,
      ...(plan.namesAll && { named: true }),
    })
    put(one, { sides: !plan.stage.sign.onEdge === true })
    obstacles.push(one)
  }
  extras(frame, plan, translate, put, obstacles)
  return {
    parts: partsOf(pieces, id => turnIn(id, frame, sent)),
    lines: linesOf(sent, setting, { board: plan.board }, translate),
  }
}

/**
 * Which cards have no part in a step: nobody writes there, and they wake nobody.
 * Where nothing is sent, the board itself is what one looks at; and in a cluster that runs, all cards are.
 */
function idleIn({ messages = [], message }: Frame, { namesAll }: Plan): (card: Said<Card>) => boolean {
  const involved = new Set([
    ...messages.flatMap(({ from, to }) => [...idsOf(from), ...idsOf(to)]),
    ...(message?.cards ?? []),
  ])
  return ({ id, by, asks, pods }) =>
    !namesAll && messages.length > 0 && !involved.has(id) && !by && !asks && !pods?.length
}

/**
 * After which turn a thing takes its new look:
 * a pod not before somebody else has written on its card, as the scheduler does who gives it its node.
 */
function turnIn(id: string, frame: Frame, sent: readonly Sent[]): number {
  if (id === 'message')
    return Math.max(...frame.message!.cards.map(card => turnOf([card], sent)))
  // What is asked for changes as somebody writes it; a pod comes or goes when it is told.
  const last = (isCause: (message: Sent) => boolean) => Math.max(0, ...sent.filter(isCause).map(({ turn }) => turn))
  if (id === 'wanted')
    return last(({ kind }) => kind === 'writes')
  const owners = ownersOf(id, frame)
  if (owners.some(owner => owner.includes('/')) && sent.some(({ to }) => idsOf(to).includes(id)))
    return last(({ to }) => idsOf(to).includes(id))
  const told = sent.find(
    ({ from, to }) =>
      idsOf(to).some(one => one === `Pod/${id}` || one === `Node/${id}`)
      && !idsOf(from).some(one => one === id || owners.includes(one)),
  )
  return Math.max(turnOf([id, ...owners], sent), told?.turn ?? 0)
}

/**
 * Whose messages change a thing besides its own: a pod, those of its node, or of the card under which it hangs.
 * One sign stands for the kubelets of all nodes. The cloud makes the load balancer, and the scheduler judges nodes.
 */
function ownersOf(id: string, { nodes = [], cards = [] }: Frame): string[] {
  if (id === 'kubelets')
    return nodes.map(node => node.id)
  if (id === 'load-balancer' || id === 'address')
    return ['cloud']
  if (id === 'verdicts')
    return ['kube-scheduler']
  return [...nodes, ...cards].filter(({ pods = [] }) => pods.some(pod => pod.id === id)).map(owner => owner.id)
}

export function boardOf({ board, name }: Pick<Plan, 'board' | 'name'>): Piece {
  const { x, y, w, h } = board
  const hue = hueOf('kube-apiserver')
  const middle = y + h / 2
  const lines = nameLines(name)
  const short = lines.findIndex(line => line.x > 12)
  return piece('api', board, [
    box(x, y, w, h, { r: 12, fill: boardFill, stroke: hue, width: 1.5 }),
    symbol('kube-apiserver', x + 12, middle - 22 + short * 21, 18, hue),
    ...lines.map((line, at) => words(x + line.x, middle - 7 + at * 21, line.text, { fill: hue, weight: 650 })),
  ])
}

/** Lines are only drawn apart, each with its word, where one with branches would be this much worse. */
const apart = 60

/** A message's line, or one of its lines. */
interface Draft { link: Link, message: Sent, word: string, sender: Hue }

/**
 * Messages as lines, whose words stay within the picture's width. As many senders as receivers are pairs: a line each.
 */
export function linesOf(
  sent: readonly Sent[],
  { ends, obstacles }: Setting,
  { board, width = board.w }: Pick<Plan, 'board'> & { width?: number },
  translate: Translate,
): Line[] {
  const endOf = (id: string): End => {
    const end = ends.get(id)
    if (!end)
      throw new Error(`A message begins or ends at ${id}, which isn't in the picture: ${[...ends.keys()].join(', ')}`)
    return end
  }
  const draft = (message: Sent, isApart: boolean): Draft[] => {
    const [from, to] = [idsOf(message.from), idsOf(message.to)]
    const word = message.word
      ?? (message.kind === 'wakes' || message.kind === 'writes' ? translate({ key: `scene.verb.${message.kind}` }) : '')
    const ways = from.length > 1 && from.length === to.length
      ? from.map((one, at) => [[one], [to[at]!]] as const)
      : isApart ? from.flatMap(one => to.map(other => [[one], [other]] as const)) : [[from, to] as const]
    return ways.map(([from, to], at) => {
      // Lines that look alike need one verb between them.
      const own = at && message.word === undefined ? '' : word
      return {
        link: {
          id: ways.length > 1 ? `${message.id}/${at}` : message.id,
          from: from.map(endOf),
          to: to.map(endOf),
          word: wordWidth(own),
          mayBeMute: message.word === undefined,
          ...(message.both && { heads: 2 }),
        },
        message,
        word: own,
        sender: hueFrom(from[0]!),
      }
    })
  }
  // Each choice of messages whose branches are drawn apart.
  const branching = sent.filter(
    ({ from, to }) =>
      (idsOf(from).length === 1) !== (idsOf(to).length === 1) && idsOf(from).length + idsOf(to).length < 5,
  )
  const variants = Array.from({ length: 2 ** branching.length }, (_, bits) => {
    const drafts = sent.flatMap(message =>
      draft(message, Boolean((bits >> branching.indexOf(message)) & 1) && branching.includes(message)))
    const { routes, cost } = routeAll(
      drafts.map(({ link }) => link),
      obstacles,
      { x: 0, y: 0, w: width, h: picture.height },
    )
    return { drafts, routes, cost: cost + drafts.length * apart }
  })
  const { drafts, routes } = variants.sort((a, b) => a.cost - b.cost)[0]!
  return drafts.map(({ link, message, word, sender }, at) => {
    const route = routes[at]!
    const isIn = (place?: Box) =>
      place
      && route.word
      && route.word.x > place.x
      && route.word.x + route.word.w < place.x + place.w
      && route.word.y > place.y
      && route.word.y + route.word.h < place.y + place.h
    return line(link.id, message.turn, route, {
      kind: message.kind,
      hue: hueOfMessage(message.kind, sender),
      word,
      ...(message.failed && { failed: true }),
      ...(message.both && { both: true }),
      ground: isIn(board) ? boardFill : paper,
    })
  })
}
