/** The two ways from the load balancer to the node: directly, and through the other nodes' kernel rules. */
import type { Motion } from '../../drawing-pieces.ts'
import type { Box } from '../../shapes.ts'
import type { FailureStep } from './step.ts'
import { createCross, createPath, edge, getColour, red, served, soft } from '../../shapes.ts'
import { getCentre } from '../chart-builder.ts'
import { drawLoadBalancer } from '../load-balancer.ts'
import { fadeIn, TRIP } from '../motion-presets.ts'
import { drawRoute, getRouteBox } from '../routes.ts'
import { drawSuccessBadge, drawTraffic } from '../visitors.ts'
import { drawWheel } from '../wheel.ts'
import { addText } from './step.ts'

const BADGE_RADIUS = 18

export function addBalancer({ canvas, t }: FailureStep, box: Box, motion?: Motion, address?: string): void {
  canvas.add('balancer', box, drawLoadBalancer(box, t('balancer'), address), motion)
}

/** The balancer uses this lane only while the node passes its health check. */
function addDirectLane(step: FailureStep, motion?: Motion): void {
  const { canvas, chart, t } = step
  const { direct, directEnd, checkLabel } = step.layout.visitors
  const isHealthy = chart.balancer.healthyNodes.includes(chart.node)
  const shapes = isHealthy
    ? [drawTraffic(direct), drawSuccessBadge(...directEnd, BADGE_RADIUS)]
    : [createPath(direct, { stroke: edge, width: 2.5, dash: '6 8' }), createCross(...directEnd, BADGE_RADIUS)]

  canvas.add('direct', getRouteBox(direct), shapes, motion)

  const style = { size: 20, fill: getColour('cloud-controller-manager') }
  addText(step, 'direct/label', checkLabel, t(isHealthy ? 'check-passes' : 'check-fails'), style, motion)
}

/** The wheel is turned so that the pod's slice faces its lane. */
function addOtherNodes(step: FailureStep, failure?: Motion): void {
  const { canvas, chart, t } = step
  const { detour, wheel, wheelLabel } = step.layout.visitors
  const first = chart.backends.indexOf(chart.pod) - (canvas.isPortrait ? 2 : 0)
  const names = chart.backends.map((_, index) => chart.backends.at((first + index) % chart.backends.length)!)

  canvas.add('detour', getRouteBox(detour), drawTraffic(detour))
  const options = failure && { failed: names.indexOf(chart.pod) }
  canvas.add('detour/wheel', wheel, drawWheel(getCentre(wheel), wheel.w / 2, names, options), failure)
  addText(step, 'detour/label', wheelLabel, t('other-nodes'), { size: 20, fill: getColour('kube-proxy') })
}

function addForwardedLane(step: FailureStep, failure?: Motion): void {
  const isFailing = failure !== undefined
  const { forwarded, forwardedHead, forwardedEnd, outcome } = step.layout.visitors
  const fill = isFailing ? red : served
  const drawBadge = isFailing ? createCross : drawSuccessBadge
  const lane = [drawTraffic(forwarded, fill), drawRoute(forwardedHead, fill), drawBadge(...forwardedEnd, BADGE_RADIUS)]
  const style = { size: step.canvas.isPortrait ? 19 : 23, fill }

  step.canvas.add('visitors', getRouteBox(forwarded), lane, failure)
  addText(step, 'visitors/label', outcome, step.t(isFailing ? 'unanswered' : 'answered'), style, failure)
}

/** `failsAt` is when the pod stops answering, in ms. The health check notices a little later. */
export function addVisitors(step: FailureStep, failsAt?: number): void {
  const { canvas, chart, t } = step
  const { label, arrivals, balancer } = step.layout.visitors
  const isFailing = failsAt !== undefined
  const failure = isFailing ? fadeIn(failsAt) : undefined

  addText(step, 'arrivals/name', label, t('visitors'), { size: 21, fill: soft })
  canvas.add('arrivals', getRouteBox(arrivals), drawTraffic(arrivals))
  addDirectLane(step, isFailing ? fadeIn(failsAt + TRIP) : undefined)
  addForwardedLane(step, failure)
  addOtherNodes(step, failure)
  addBalancer(step, balancer, undefined, chart.balancer.address)
}
