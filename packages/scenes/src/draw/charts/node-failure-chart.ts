/** The node failure chart: who acts and what the API server knows, above what the visitors get. */
import type { Box, Shape } from '../shapes.ts'
import type { ChartCanvas } from './chart-builder.ts'
import type { FailureView } from './node-failure-timing.ts'
import { createSymbol, getColour, ink, soft } from '../shapes.ts'
import { centreLabel, createBox, createLabel, drawArrow, drawComponentBox } from './chart-builder.ts'
import { CHANGE, count, createOverlay, fadeIn, wipe } from './motion-presets.ts'
import { getStageTiming, isOpeningStage } from './node-failure-timing.ts'
import { drawTraffic } from './node-failure-traffic.ts'

function layOut({ isPortrait, width }: ChartCanvas): Record<'actor' | 'api' | 'state' | 'clock', Box> {
  return isPortrait
    ? {
        actor: createBox(1, 1, width - 2, 44),
        api: createBox(1, 82, width - 2, 68),
        state: createBox(12, 114, width - 24, 28),
        clock: createBox(240, 170, width - 240, 62),
      }
    : {
        actor: createBox(1, 1, 270, 46),
        api: createBox(311, 1, width - 312, 46),
        state: createBox(500, 10, width - 514, 28),
        clock: createBox(0, 144, 260, 62),
      }
}

/** What the step's message changes in the API server, or what it still believes. */
function describeState({ t }: ChartCanvas, chart: FailureView): string {
  const { stage, node, pod, period, replacement, unreachable } = chart
  const params = { node, pod, seconds: period, next: replacement?.name ?? '', target: replacement?.node ?? '' }
  return t(`night.${stage === 'rules' ? 'endpoints' : stage === 'repaired' ? 'running' : stage}`, {
    ...params,
    status: unreachable?.status ?? '',
  })
}

function drawActor(canvas: ChartCanvas, chart: FailureView, box: Box, api: Box): void {
  const { stage, node, replacement } = chart
  // Scripts name the controller that checks the heartbeats, but their arrow starts at the kubelet.
  const id = stage === 'healthy' ? 'kubelet' : chart.actor.id
  const kubeletNode = stage === 'running' || stage === 'repaired' ? replacement?.node : node
  const name =
    id === 'kubelet'
      ? `kubelet, ${kubeletNode}`
      : id === 'node-lifecycle-controller'
        ? canvas.t(id)
        : canvas.getName(id)
  const [message] = canvas.messages
  const { sent, arrived } = getStageTiming(chart)
  const { shape, colour } = drawComponentBox(id, box, message !== undefined)
  canvas.add('actor', box, [shape, centreLabel(box, name, { size: 21, weight: 700, fill: colour })], {
    replaces: [0, 0],
  })
  if (!message) return

  const isWrite = message.kind === 'writes'
  const [x, y] = [box.x + box.w / 2, box.y + box.h / 2]
  const ends: [number, number][] = canvas.isPortrait
    ? [
        [x, box.y + box.h + 1],
        [x, api.y - 1],
      ]
    : [
        [box.x + box.w + 1, y],
        [api.x - 1, y],
      ]
  const area = canvas.isPortrait
    ? createBox(x - 12, box.y + box.h, 24, api.y - box.y - box.h)
    : createBox(box.x + box.w, y - 12, api.x - box.x - box.w, 24)
  const direction = canvas.isPortrait ? (isWrite ? 'down' : 'up') : isWrite ? 'right' : 'left'
  canvas.addMessage(
    message,
    area,
    canvas.isPortrait ? { y: isWrite ? area.y : api.y } : { x: isWrite ? area.x : api.x },
    isWrite ? drawArrow(ends, getColour(id)) : drawArrow(ends.toReversed(), getColour('kube-apiserver'), '0.1 11'),
    wipe(direction, sent, arrived - sent),
  )
}

function drawClock(canvas: ChartCanvas, chart: FailureView, box: Box): void {
  const { clock } = canvas.frame
  if (!clock) return
  const [start, duration] = getStageTiming(chart).runs
  const label = createLabel(box.x, box.y + 18, clock.label, { size: 18, fill: soft, maxWidth: box.w })
  canvas.add('clock/label', { ...box, h: 24 }, [label], !isOpeningStage(chart) && fadeIn(start))
  const time = createBox(box.x, box.y + 24, box.w, 38)
  const draw = (seconds: number): Shape[] => [
    createLabel(
      time.x,
      time.y + 32,
      canvas.t('duration', { minutes: Math.floor(seconds / 60), seconds: seconds % 60 }),
      {
        maxWidth: time.w,
        size: 36,
        weight: 700,
      },
    ),
  ]
  const motion = clock.seconds > chart.previous && count(time, draw, [chart.previous, clock.seconds], start, duration)
  // On a new slide, no previous step shows the time until it starts to run.
  const waiting = isOpeningStage(chart) ? [createOverlay(time, draw(chart.previous), [0, start])] : []
  canvas.add('clock', time, draw(clock.seconds), motion && { ...motion, overlays: [...waiting, ...motion.overlays!] })
}

export function drawNodeTimeline(canvas: ChartCanvas, chart: FailureView): void {
  const { actor, api, state, clock } = layOut(canvas)
  const { shape, colour } = drawComponentBox('kube-apiserver', api, false)
  canvas.add('api', api, [
    shape,
    createSymbol('kube-apiserver', api.x + 10, api.y + (canvas.isPortrait ? 8 : 12), 22, colour),
    createLabel(api.x + 38, api.y + (canvas.isPortrait ? 26 : 30), 'kube-apiserver', { weight: 700, fill: colour }),
  ])
  const { arrived, runs } = getStageTiming(chart)
  const label = createLabel(
    canvas.isPortrait ? state.x : state.x + state.w,
    state.y + 21,
    describeState(canvas, chart),
    {
      size: 21,
      weight: 650,
      fill: ink,
      maxWidth: state.w,
      ...(!canvas.isPortrait && { anchor: 'end' }),
    },
  )
  // Two texts in one place can't cross-fade, so the old one leaves first.
  const shownAt = canvas.messages.length ? arrived : runs[0]
  canvas.add('api/state', state, [label], { ...fadeIn(shownAt), replaces: [shownAt - CHANGE / 2, shownAt] })
  drawActor(canvas, chart, actor, api)
  drawClock(canvas, chart, clock)
  drawTraffic(canvas, chart)
}
