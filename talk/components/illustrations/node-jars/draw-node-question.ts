import type { IllustrationFrame, Language, NodeInput, PodInput } from '#kubernetes/drawing'
import type { Jar } from './story.ts'
import { createPart, createRect, createText, getMessages, parseQuantity, soft, toMilliValue } from '#kubernetes/drawing'
import { drawLines, middle } from '../shapes.ts'
import { createJarLayout } from './jar-layout.ts'
import { mine, onMine } from './styles.ts'

const toCpus = (quantity: number | string = 0) => toMilliValue(parseQuantity(quantity)) / 1000

/** The question: which of these nodes should B run on? */
export function drawNodeQuestion(
  language: Language,
  nodes: readonly NodeInput[],
  pod: PodInput,
  isPortrait = false,
): IllustrationFrame[] {
  const t = getMessages('illustrations.node-jars', language)
  const shown = nodes.map(({ name, cpu, used, requested = used, taints = [] }) => ({
    name,
    cpu: toCpus(cpu),
    promised: toCpus(requested?.cpu),
    lid: taints.length > 0,
    taint: taints[0]?.split(/[=:]/)[0],
  }))
  // The pod is drawn above the jars on the right.
  const getRoom = ({ lid }: Jar, at: number) => ((at + 0.87) / shown.length > 560 / 868 ? 220 : 316) - (lid ? 27 : 0)
  const scale = Math.min(39.5, ...shown.map((jar, at) => getRoom(jar, at) / jar.cpu))
  const { jar: drawJar, getCenterX, getTop, floor, width } = createJarLayout(shown.length, 344, scale, isPortrait)
  const note = { ...middle, size: 21, weight: isPortrait ? 450 : 600, fill: soft }
  const parts = shown.map((jar, at) => {
    const x = getCenterX(at)
    const requested = jar.promised * scale
    const free = (jar.cpu - jar.promised) * scale
    const taint = jar.taint && free >= 70 ? (jar.taint === 'gpu' ? t('gpu-only') : jar.taint).split('\n') : []
    const allocatable = t('allocatable', { count: jar.cpu }).replace(': ', isPortrait ? ':\n' : ': ')
    const labelY = getTop(jar) - (jar.lid ? 37 : 10) - (isPortrait ? 24 : 0)
    const areaWidth = width / shown.length - (isPortrait ? 0 : 6)
    const areaTop = isPortrait ? labelY - 21 : Math.max(1, labelY - 21)
    const choice = { x: x - areaWidth / 2, y: areaTop, width: areaWidth, height: floor + 38 - areaTop }
    return createPart(
      jar.name,
      [
        drawJar(at, jar),
        taint.map((line, nth) => createText(x, floor - requested - Math.min(70, free - 28) + nth * 25, line, note)),
        requested >= 28 ? [createText(x, floor - requested / 2 + 7.5, t('requested'), note)] : [],
        drawLines(x, labelY, allocatable, {
          ...middle,
          size: 20,
          weight: 650,
        }),
      ],
      { choice },
    )
  })
  const count = toCpus(pod.cpu)
  const height = Math.min(73, Math.max(40, count * scale - 6))
  const request = createPart('pod', [
    createRect(width - 308, 14, 286, height, { r: 3, ...mine }),
    createText(width - 165, 23.5 + height / 2, t('pod-request', { count }), {
      ...middle,
      size: 26,
      weight: 720,
      fill: onMine,
    }),
  ])
  return [{ parts: [...parts, request] }]
}
