import type {
  Box,
  IllustrationFrame,
  IllustrationPart,
  Jar,
  JarLayout,
  JarPod,
  Language,
  MessageFormatter,
  NodeInput,
  PodInput,
} from '#kubernetes/drawing'
import {
  createPart,
  createPath,
  DEFAULT_POD_COLOUR,
  drawBlockPod,
  drawJar,
  findBlockingTaint,
  findFailedFilter,
  getMessages,
  ink,
  parseQuantity,
  soft,
  toMilliValue,
} from '#kubernetes/drawing'
import { drawBold, drawCentredLines } from '../shapes.ts'
import { createJar, createPod, layOutStory } from './jar-parts.ts'

/** One node's jar in the question, and in the answer. */
interface Candidate {
  asked: Jar
  judged: Jar
}

interface Question {
  t: MessageFormatter
  candidates: Candidate[]
  layout: JarLayout
  pod: JarPod
}

/** Outside a jar, the pod is to scale within these limits. `tilt` is its angle in degrees times its width. */
const POD = { minHeight: 44, maxHeight: 104, inset: 7, gap: 14, top: 48, tilt: 1200 }
const NOTE = { halfWidth: 122, height: 60 }
const LABEL_HEIGHT = { oneLine: 32, twoLines: 56 }
const NARROW_WIDTH = 150
const HEADROOM = { step: 10, max: 200 }

const toCpus = (quantity: number | string = 0) => toMilliValue(parseQuantity(quantity)) / 1000

function createCandidate(t: MessageFormatter, node: NodeInput, input: PodInput, pod: JarPod): Candidate {
  const cpu = toCpus(node.cpu)
  const promised = toCpus(node.requested?.cpu)
  const key = (findBlockingTaint(node, input) ?? findBlockingTaint(node, {}))?.split('/').at(-1)
  const failedFilter = findFailedFilter(node, input)

  const plain = createJar(t, { name: node.name, cpu, promised })
  const pods = plain.pods.map(others => ({ ...others, detail: others.amountText }))
  const jar = { ...plain, pods, lids: key ? [{ texts: [t('taint', { key }), key] }] : [] }

  const isFull = failedFilter === 'cpu' && promised >= cpu
  const texts = [t(`verdicts.${isFull ? 'full' : (failedFilter ?? 'fits')}`)]
  return {
    asked: jar,
    judged: failedFilter
      ? { ...jar, verdict: { kind: 'failed', texts } }
      : { ...jar, pods: [...pods, { ...pod, state: 'trial' }], verdict: { kind: 'passed', texts } },
  }
}

/** The box of the words above a jar in the question. In a narrow column, they take two lines. */
function getLabelBox(jar: Jar, layout: JarLayout): Box {
  const { x, w } = layout.places.get(jar.id)!.column
  const top = Math.min(...drawJar(jar, layout).map(({ box }) => box.y))
  const h = w < NARROW_WIDTH ? LABEL_HEIGHT.twoLines : LABEL_HEIGHT.oneLine

  return { x, y: top - h, w, h }
}

/** As one part, so that a viewer can choose it. */
function drawWholeJar(jar: Jar, layout: JarLayout): IllustrationPart {
  const shapes = drawJar(jar, layout).map(part => part.shapes)
  return createPart(jar.id, shapes)
}

function getPodBox({ layout, pod }: Question, jar: Jar, y: number): Box {
  const { x, w, h } = layout.places.get(jar.id)!.box
  const height = ((pod.amount ?? 0) * h) / jar.capacity!.amount - 4

  return { x: x + POD.inset, y, w: w - 2 * POD.inset, h: Math.min(POD.maxHeight, Math.max(POD.minHeight, height || 0)) }
}

/** The pod waits above the lowest jar that the note on taints leaves free, if there is one. */
function placeWaitingPod({ candidates, layout }: Question): { below: Jar; tainted?: Jar } {
  const jars = candidates.map(({ asked }) => asked)
  const taintedIndex = jars.findIndex(({ lids }) => lids?.length)
  const byHeight = jars.toSorted((a, b) => getLabelBox(b, layout).y - getLabelBox(a, layout).y)
  const below = byHeight.find(jar => taintedIndex < 0 || Math.abs(jars.indexOf(jar) - taintedIndex) > 1)

  return below ? { below, tainted: jars[taintedIndex] } : { below: byHeight[0]! }
}

/** The note is above its jar's neighbours too, and its line passes beside the words above the lid if it can. */
function drawTaintNote({ t, candidates, layout }: Question, tainted: Jar): { part: IllustrationPart; top: number } {
  const index = candidates.findIndex(({ asked }) => asked === tainted)
  const near = candidates.slice(Math.max(0, index - 1), index + 2)
  const bottom = Math.min(...near.map(({ asked }) => getLabelBox(asked, layout).y))

  const lid = drawJar(tainted, layout).find(({ role }) => role === 'lid')!.box
  const { column } = layout.places.get(tainted.id)!
  const width = candidates.length * column.w
  const centre = Math.min(width - NOTE.halfWidth, Math.max(NOTE.halfWidth, lid.x + lid.w / 2))
  const pointer = createPath(`M${lid.x + 4} ${bottom - 6}V${lid.y}`, { stroke: ink, width: 2 })

  const text = drawCentredLines(centre, bottom - 34, t('taint-note'))
  const part = createPart('taint-note', column.w < NARROW_WIDTH ? text : [text, pointer])
  return { part, top: bottom - NOTE.height }
}

/** Also returns by how much the picture is too high. */
function drawQuestion(question: Question): { parts: IllustrationPart[]; excess: number } {
  const { t, candidates, layout, pod } = question
  const { below, tainted } = placeWaitingPod(question)
  const note = tainted && drawTaintNote(question, tainted)

  const box = getPodBox(question, below, POD.top)
  const heading = drawBold(
    box.x + box.w / 2,
    box.y - 20,
    t('cpus', { count: pod.amount ?? 0 }),
    24,
    DEFAULT_POD_COLOUR.solid,
  )

  const jars = candidates.flatMap(({ asked }) => {
    const { column } = layout.places.get(asked.id)!
    const { x, y, w, h } = getLabelBox(asked, layout)
    const text = t('allocatable', { count: asked.capacity!.amount })
    const label = w < NARROW_WIDTH ? text.replace(': ', ':\n') : text
    const choice = { x: x + 2, y, width: w - 4, height: column.y + column.h - y }

    return [
      { ...drawWholeJar(asked, layout), choice },
      createPart(`allocatable/${asked.id}`, drawCentredLines(x + w / 2, y + h / 2, label, { fill: soft })),
    ]
  })

  const parts = [...jars, createPart('pod', [heading, drawBlockPod(box, pod, true)]), ...(note ? [note.part] : [])]
  return { parts, excess: Math.max(box.y + box.h - getLabelBox(below, layout).y, -(note?.top ?? 0)) }
}

/** B drops onto a jar, and sinks in or tips over. */
function drawTrial(question: Question, jar: Jar, index: number): { parts: IllustrationPart[]; excess: number } {
  const { layout, pod } = question
  const drawn = drawJar(jar, layout)
  const verdict = drawn.find(({ role }) => role === 'verdict')!
  const inside = drawn.find(part => part.pod?.id === pod.id)

  const { h } = getPodBox(question, jar, 0)
  const lift = inside ? 0 : h + 2 * POD.gap
  const box = inside?.box ?? getPodBox(question, jar, verdict.box.y + verdict.box.h - POD.gap - h)
  const block = inside?.shapes ?? drawBlockPod(box, { ...pod, state: 'refused' }, true)

  const parts = [
    createPart(`trial/${index}`, block, {
      turns: inside ? undefined : -Math.round(POD.tilt / box.w),
      comes: { from: `translateY(${-box.y}px)` },
      turn: 2 * index,
    }),
    createPart(`verdict/${index}`, verdict.shapes, { at: [0, -lift], turn: 2 * index + 1 }),
  ]
  return { parts, excess: lift - verdict.box.y }
}

/** The question: which of these nodes can B run on? The view `verdicts` adds the answer. */
export function drawNodeQuestion(
  language: Language,
  nodes: readonly NodeInput[],
  input: PodInput,
  isPortrait = false,
  view?: 'verdicts',
): IllustrationFrame[] {
  const t = getMessages('illustrations.node-jars', language)
  const pod = { ...createPod('B', toCpus(input.cpu)), isStarting: true }
  const candidates = nodes.map(node => createCandidate(t, node, input, pod))
  const steps = [candidates.map(({ asked }) => asked), candidates.map(({ judged }) => judged)]

  // The jars shrink until the pod and the note have room above them.
  for (let headroom = 0; ; headroom += HEADROOM.step) {
    const question = { t, candidates, pod, layout: layOutStory(steps, isPortrait, headroom) }
    const asked = drawQuestion(question)
    const trials = candidates.map(({ judged }, index) => drawTrial(question, judged, index))
    if (headroom < HEADROOM.max && [asked, ...trials].some(({ excess }) => excess > 0)) continue

    if (view !== 'verdicts') return [{ parts: asked.parts, caption: t('captions.question') }]

    const jars = candidates.map(candidate => drawWholeJar(candidate.asked, question.layout))
    return [
      { parts: asked.parts, isPrinted: true },
      { parts: [...jars, ...trials.flatMap(({ parts }) => parts)], isPrinted: true },
    ]
  }
}
