/** Only for a drawing of 0.13.0 that a user has kept. */
import type { Box, NodeInput, PodInput } from '#kubernetes/drawing'
import { findBlockingTaint, findFailedFilter, parseQuantity, round, toMilliValue } from '#kubernetes/drawing'

export interface QuestionJar extends Box {
  name: string
  cpu: number
  requested: number
  /** The key of the taint that keeps out this pod, or else other pods. */
  taint?: string
  failedFilter: ReturnType<typeof findFailedFilter>
  centre: number
  /** The top of its lid, or else of its walls. */
  rim: number
}

export interface QuestionLayout {
  jars: QuestionJar[]
  width: number
  /** In px per CPU. */
  scale: number
  /** The pod's CPUs. */
  request: number
  /** Of the pod outside a jar. It is to scale, within limits. */
  podHeight: number
  /** The jar above which the pod waits. */
  podJar: QuestionJar
  /** The first tainted jar, and the highest rim around it. */
  note?: { jar: QuestionJar; bottom: number }
}

export const FLOOR = 326
export const LID_HEIGHT = 30

const MAX_SCALE = 36
const MAX_JAR_WIDTH = 144
const HEADROOM = { verdict: 36, note: 84, pod: 62 }

const toCpus = (quantity: number | string = 0) => toMilliValue(parseQuantity(quantity)) / 1000
const clampPodHeight = (height: number) => Math.min(108, Math.max(44, height))

export function layOutQuestion(nodes: readonly NodeInput[], pod: PodInput, width: number): QuestionLayout {
  const request = toCpus(pod.cpu)
  const read = nodes.map(node => ({
    name: node.name,
    cpu: toCpus(node.cpu),
    requested: toCpus((node.requested ?? node.used)?.cpu),
    taint: findBlockingTaint(node, pod) ?? findBlockingTaint(node, {}),
    failedFilter: findFailedFilter(node, pod),
  }))

  const tainted = read.findIndex(({ taint }) => taint)
  const isBelowNote = (index: number) => tainted >= 0 && Math.abs(index - tainted) <= 1
  const byHeight = [...read.keys()].sort((a, b) => read[a]!.cpu - read[b]!.cpu)
  const podIndex = byHeight.find(index => !isBelowNote(index)) ?? byHeight[0]!

  function getHeadroom(index: number): number {
    if (index === podIndex || read[index]!.failedFilter) return clampPodHeight(request * MAX_SCALE) + HEADROOM.pod
    return isBelowNote(index) ? HEADROOM.note : HEADROOM.verdict
  }
  const scales = read.map(({ cpu, taint }, index) => (FLOOR - getHeadroom(index) - (taint ? LID_HEIGHT : 0)) / cpu)
  const scale = Math.min(MAX_SCALE, ...scales)

  const pitch = width / nodes.length
  const w = Math.min(MAX_JAR_WIDTH, Math.round(pitch - 12))
  const jars = read.map((jar, index) => {
    const centre = Math.round((index + 0.5) * pitch)
    const h = round(jar.cpu * scale)
    return { ...jar, x: centre - w / 2, y: FLOOR - h, w, h, centre, rim: FLOOR - h - (jar.taint ? LID_HEIGHT : 0) }
  })

  const bottom = Math.min(...jars.filter((_, index) => isBelowNote(index)).map(({ rim }) => rim))
  const note = tainted >= 0 && !isBelowNote(podIndex) ? { jar: jars[tainted]!, bottom } : undefined
  return { jars, width, scale, request, podHeight: clampPodHeight(request * scale), podJar: jars[podIndex]!, note }
}
