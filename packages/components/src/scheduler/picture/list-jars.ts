/** Turns one step of a decision into jars. */
import type { CandidateNode, SchedulingChart } from '#scenes/frames'
import type { Jar, JarLabel, JarLid, JarVerdict } from '#scenes/jars'
import type { Translate } from './text.ts'
import { assignPodColours } from '#scenes/jars'
import { getDomain, getRejection, NODE_UNSCHEDULABLE, stripPrefix } from '../script/scheduler-filters.ts'
import { listTellingResources } from '../script/scheduler-plugins.ts'
import { listJarPods } from './list-jar-pods.ts'
import { formatAmount, formatLabel, formatTaint } from './text.ts'
import { describeVerdict } from './verdicts.ts'

export interface JarScene {
  charts: readonly SchedulingChart[]
  /** See `selectResources`. */
  resources: ReadonlyMap<string, string>
}

type Stage = SchedulingChart['stage']

const SCORE_STAGES: readonly Stage[] = ['score', 'preferred', 'total']
const WINNER_STAGES: readonly Stage[] = ['total', 'preempt', 'bind', 'next']
const FILTER_STAGES: readonly Stage[] = ['pending', 'required', 'filter']

/** The nodes of one topology domain are neighbours. */
export function listDrawnNodes(chart: SchedulingChart): CandidateNode[] {
  const drawn = chart.nodes.filter(node => !node.isHidden)
  const domains = drawn.map(node => getDomain(chart, node))
  const getRank = (node: CandidateNode) => domains.indexOf(getDomain(chart, node))

  return drawn.toSorted((a, b) => getRank(a) - getRank(b))
}

/** A taint's effect has a lid of its own, unless it is the usual one and no toleration could differ in it. */
function listLids(t: Translate, { pod, target }: SchedulingChart, node: CandidateNode): JarLid[] {
  const { taint } = node
  if (getRejection(node)?.plugin === NODE_UNSCHEDULABLE) return [{ texts: [t('cordoned')] }]
  if (!taint) return []

  const { name, effect, outcome } = taint
  const isOpen = outcome !== 'blocks'
  const lid = { texts: [formatTaint(taint), stripPrefix(name)].flatMap(text => [`taint: ${text}`, text]), isOpen }
  const mayDiffer = outcome === 'unchecked' || (outcome === 'blocks' && !target && Boolean(pod.tolerations?.length))
  if (!effect || (effect === 'NoSchedule' && !mayDiffer)) return [lid]

  return [{ texts: [effect, effect.replace('NoSchedule', 'No…')], isOpen }, lid]
}

/** The labels that the pod's rules read. */
function listLabels(t: Translate, { requiredLabels, preferredLabels }: CandidateNode): JarLabel[] {
  const labels = [requiredLabels, preferredLabels].flatMap(compared => compared?.labels ?? [])
  const texts = labels.flatMap(label => (label.value === undefined ? [] : formatLabel(t, label)))

  return [...new Set(texts)].map(text => ({ texts: [text] }))
}

/** While the feasible nodes are compared, the others only recall why they are out. */
function muteRejection(verdict: JarVerdict | undefined): JarVerdict | undefined {
  return verdict?.kind === 'failed' ? { ...verdict, kind: 'neutral' } : verdict
}

/** Only the second jar has a neighbour on each side on a phone too. */
function towersOverNeighbours(chart: SchedulingChart, node: CandidateNode): boolean {
  const [left, middle, right] = listDrawnNodes(chart)
  return node === middle && [left, right].every(other => other && 2 * other.cpu <= node.cpu)
}

/** A scene that goes on to place several replicas at once shows one idea at a time, so its binding repeats no score. */
function simplifyJar(t: Translate, chart: SchedulingChart, node: CandidateNode, jar: Jar): Jar {
  if (FILTER_STAGES.includes(chart.stage)) return jar
  if (!node.score) return { ...jar, verdict: muteRejection(jar.verdict) }
  if (chart.stage === 'total') return { ...jar, isDimmed: !jar.isChosen }
  if (chart.stage === 'bind') return { ...jar, isDimmed: !jar.isChosen, verdict: undefined }
  if (!jar.isChosen && !chart.laterPods?.some(pod => pod.node === node.name))
    return { ...jar, verdict: { ...jar.verdict!, isWide: towersOverNeighbours(chart, node) } }

  return { ...jar, isChosen: false, verdict: { kind: 'passed', texts: [t('jar.alone')] } }
}

export function listJars(t: Translate, chart: SchedulingChart, { charts, resources }: JarScene): Jar[] {
  const { stage, target, chosen } = chart
  const owners = listDrawnNodes(charts[0]!).flatMap(({ occupants = [] }) => occupants.map(({ owner = '' }) => owner))
  const colours = assignPodColours(['', ...owners])
  const isSimplified = charts.some(({ laterPods }) => laterPods)

  return listDrawnNodes(chart).map(node => {
    const resource = node.resources.find(({ name }) => name === resources.get(node.name))
    const verdict = describeVerdict(t, chart, node, resource?.name)
    const isChosen = node.name === chosen && WINNER_STAGES.includes(stage)
    const isOut = Boolean(node.rejection) && chosen !== undefined && !FILTER_STAGES.includes(stage)
    const isShareDrawn = verdict?.figure !== undefined && listTellingResources(chart).includes(resource?.name ?? '')
    const isUntargeted = node.isIneligible || (target?.by === 'nodeName' && node.name !== target.node)

    const jar: Jar = {
      id: node.name,
      name: node.label,
      capacity: resource && {
        resource: resource.name,
        amount: resource.allocatable,
        text: formatAmount(t, resource.unit, resource.allocatable),
      },
      pods: listJarPods({ t, chart, node, resource, colours }),
      lids: listLids(t, chart, node),
      labels: listLabels(t, node),
      verdict: SCORE_STAGES.includes(stage) ? muteRejection(verdict) : verdict,
      isDimmed: (isOut && stage !== 'preempt') || isUntargeted,
      isChosen,
      highlightsFree: SCORE_STAGES.includes(stage) && isShareDrawn,
    }
    return isSimplified ? simplifyJar(t, chart, node, jar) : jar
  })
}
