import type { IllustrationFrame, IllustrationPart, Jar, Language, MessageFormatter } from '#kubernetes/drawing'
import type { Jar as StoryNode } from './story.ts'
import { createPart, createSymbol, edge, getColour, getMessages, paper } from '#kubernetes/drawing'
import { drawPanel, drawTile, getSolidPaint } from '../component-shapes.ts'
import { drawBold } from '../shapes.ts'
import { createJar, createPod, drawJars, layOutStory } from './jar-parts.ts'
import { asks, chosen, jars } from './story.ts'

const CARD = { x: 404, y: 22, w: 464, h: 84, nameWidth: 196 }

const getSpareCpus = ({ cpu, promised }: StoryNode) => cpu - promised - asks
const hasRoom = (node: StoryNode) => !node.lid && getSpareCpus(node) >= 0

function createFilteredJar(t: MessageFormatter, node: StoryNode): Jar {
  if (hasRoom(node)) {
    const jar = createJar(t, node, [createPod('B', asks, 'trial')])
    return { ...jar, verdict: { kind: 'passed', texts: [t('verdicts.fits')] } }
  }

  const texts = [t(node.lid ? 'verdicts.taint' : 'verdicts.full')]
  return { ...createJar(t, node), verdict: { kind: 'failed', texts } }
}

function createScoredJar(t: MessageFormatter, node: StoryNode, language: Language): Jar {
  if (!hasRoom(node)) return { ...createJar(t, node), isDimmed: true }

  const jar = createJar(t, node, [createPod('B', asks, 'trial')])
  if (getSpareCpus(node) === 0) return { ...jar, verdict: { kind: 'neutral', texts: [t('full')] } }

  const figure = (getSpareCpus(node) / node.cpu).toLocaleString(language, { style: 'percent' })
  return { ...jar, highlightsFree: true, verdict: { kind: 'leading', figure, texts: [t('remaining')] } }
}

function createBoundJar(t: MessageFormatter, node: StoryNode): Jar {
  if (node.name !== chosen) return { ...createJar(t, node), isDimmed: true }

  return { ...createJar(t, node, [{ ...createPod('B', asks), isStarting: true }]), isChosen: true }
}

function drawBinding(isPortrait: boolean): IllustrationPart {
  const { x, y, w, h, nameWidth } = CARD
  const shapes = [
    drawPanel(CARD, { fill: paper, stroke: edge }),
    drawBold(x + nameWidth / 2, y + h / 2, 'Pod B', 32),
    drawTile({ x: x + nameWidth, y, w: w - nameWidth, h }, chosen, getSolidPaint('kube-scheduler'), { size: 36 }),
    createSymbol('kube-scheduler', x + nameWidth + 22, y + 24, 36, getColour('kube-scheduler', 'on')),
  ]

  return createPart('card', shapes, { comes: 'right', ...(isPortrait && { at: [-26, 0], scale: 0.72 }) })
}

/** Filter, score and bind: which nodes are excluded, which keeps the most room, and the node name on the pod. */
export function drawNodeChoice(language: Language, isPortrait = false): IllustrationFrame[] {
  const t = getMessages('illustrations.node-jars', language)
  const filtered = jars.map(node => createFilteredJar(t, node))
  const scored = jars.map(node => createScoredJar(t, node, language))
  const bound = jars.map(node => createBoundJar(t, node))
  const layout = layOutStory([filtered, scored, bound], isPortrait)

  return [
    { parts: drawJars(filtered, layout), caption: t('captions.choice.step-1'), isPrinted: true },
    { parts: drawJars(scored, layout), caption: t('captions.choice.step-2'), isPrinted: true },
    {
      parts: [...drawJars(bound, layout), drawBinding(isPortrait)],
      caption: t('captions.choice.step-3'),
      isPrinted: true,
    },
  ]
}
