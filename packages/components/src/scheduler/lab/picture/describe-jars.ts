/** Converts a lab's nodes to jars. */
import type { Jar, JarLid, JarPod, JarVerdict } from '#scenes/jars'
import type { LabPod } from './describe-pods.ts'
import type { LabChart, LabContext } from './lab-context.ts'
import { dropHash } from '#scenes/frames'
import { formatAmount } from '../../picture/text.ts'
import { describeVerdicts } from '../../picture/verdicts.ts'
import { NODE_UNSCHEDULABLE } from '../../script/scheduler-filters.ts'
import { findDecidingAdvantage, RESOURCES_FIT, TAINT_TOLERATION } from '../../script/scheduler-plugins.ts'
import { listWordings } from './lab-context.ts'

type LabNode = LabChart['nodes'][number]

const MAX_LIDS = 2
/** The lid already names the taint or the cordon, and other pods may run below it. */
const LID_VERDICTS: Readonly<Record<string, string>> = {
  [TAINT_TOLERATION]: 'intolerant',
  [NODE_UNSCHEDULABLE]: 'closed',
}

/**
 * A StatefulSet's pod that returns to its node takes the place of its outline. In a command's last step, a terminating pod
 * is an outline too, unless its block or its node's verdict counts it, or its node is down.
 */
export function listOccupants({ pods, isOutcome, resource, decision }: LabChart, { name, outages }: LabNode): LabPod[] {
  const onNode = pods.filter(({ node }) => node === name)
  const isRejected = decision?.nodes.some(node => node.name === name && node.rejection)
  const isWeighed = decision && findDecidingAdvantage(decision)?.plugin === RESOURCES_FIT
  const isSettled = isOutcome && !resource && !isRejected && !isWeighed && outages.length === 0

  return onNode
    .filter(pod => !pod.departure || onNode.findLast(other => other.name === pod.name) === pod)
    .map(pod => (isSettled && pod.state === 'terminating' ? { ...pod, state: 'gone' } : pod))
}

/** Any effect but the usual one matters more than the word "taint". */
function listTaintTexts(t: LabContext['t'], taint: string, effect?: string): string[] {
  const whole = `${taint}:${effect}`
  return [
    t('taint', { taint: whole }),
    effect === 'NoSchedule' ? t('taint', { taint }) : whole,
    taint,
    taint.split('=')[0]!,
  ]
}

/** The taint that decides comes first, and the last lid counts those that have no room. */
function describeLids({ canvas, t }: LabContext, { decision }: LabChart, { name, lids, outages }: LabNode): JarLid[] {
  const states = outages.map(outage => t('outage', { outage }))
  const outageLids = states.length > 0 ? [{ texts: [states.join(', '), states.at(-1)!] }] : []
  const room = MAX_LIDS - outageLids.length

  const deciding = decision?.nodes.find(node => node.name === name)?.taint
  const isDeciding = ({ taint }: LabNode['lids'][number]) =>
    !taint || taint.split('=')[0] === deciding?.name.split('/').at(-1)
  const ranked = lids.length > room ? lids.toSorted((a, b) => Number(isDeciding(b)) - Number(isDeciding(a))) : lids

  const shown = ranked.slice(0, room).map(({ taint, effect }, index) => {
    const texts = taint ? listTaintTexts(t, taint, effect) : [canvas.t('cordoned')]
    const more = index === room - 1 && lids.length > room ? ` +${lids.length - room}` : ''
    return { texts: texts.map(text => text + more), isOpen: effect === 'PreferNoSchedule' }
  })
  return [...outageLids, ...shown]
}

/** An obstacle is the command's result, so it replaces the scheduler's verdict. */
function chooseVerdict(
  { t }: LabContext,
  chart: LabChart,
  { name, note }: LabNode,
  verdict?: JarVerdict,
): JarVerdict | undefined {
  const { decision, lastFailure, winnerNote } = chart
  if (note?.isObstacle) return { kind: 'failed', texts: listWordings(note.text) }
  if (winnerNote && name === decision?.chosen) return { kind: 'chosen', texts: listWordings(winnerNote) }

  // The scheduler checks only one node for a DaemonSet's pod, and for one that has preempted others.
  const judged = decision ?? lastFailure
  const checked = judged?.nodes.find(node => node.name === name && (node.score || node.rejection))
  if (!checked) return note && { kind: 'passed', texts: listWordings(note.text) }

  const key = LID_VERDICTS[checked.rejection?.plugin ?? '']
  return key ? { kind: 'failed', texts: listWordings(t(key, { pod: dropHash(judged!.pod.name) })) } : verdict
}

export function describeJars(context: LabContext, chart: LabChart, describePods: (pods: LabPod[]) => JarPod[]): Jar[] {
  const { t } = context.canvas
  const { decision, resource, unit } = chart
  // If the winner shows an obstacle instead of its score, the others have nothing to compare with.
  const isStuck = chart.nodes.some(({ name, note }) => name === decision?.chosen && note?.isObstacle)
  const judged = decision ?? chart.lastFailure
  const verdicts = judged && !isStuck ? describeVerdicts(t, judged, resource) : undefined

  return chart.nodes.map(node => ({
    id: node.name,
    name: node.label,
    capacity: resource
      ? { resource, amount: node.allocatable, text: formatAmount(t, unit, node.allocatable) }
      : undefined,
    pods: describePods(listOccupants(chart, node)),
    lids: describeLids(context, chart, node),
    labels: node.labels
      .toSorted((a, b) => Number(b.isChanged) - Number(a.isChanged))
      .map(({ text, isChanged, isRemoved }) => ({ texts: [text], isStruck: isRemoved, isEmphasized: isChanged })),
    verdict: chooseVerdict(context, chart, node, verdicts?.get(node.name)),
    isChosen: node.name === decision?.chosen && !isStuck,
  }))
}
