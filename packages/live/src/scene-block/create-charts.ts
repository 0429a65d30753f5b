/** Converts the steps of a simulated block to charts in one language. */
import type { Translate } from '#client/translate'
import type { ChartCard, ChartNode, ChartPod, PodAppearance, WorkloadChart, Writer } from '#scenes/frames'
import type { ClusterState, PodState, PodStatus } from '../record/cluster-state.ts'
import type { PlayedBlock, SceneStep } from './play-scene-block.ts'
import type { PodGroups } from './pod-groups.ts'
import { describeCpuUsage, describeDuration, describePercent, labelActor } from '../narrate/to-caption.ts'
import {
  countReportedPods,
  findReplicaSets,
  getErrorRate,
  listNodeNames,
  listStoppedComponents,
} from '../record/cluster-state.ts'
import { formatOutput } from '../record/format-output.ts'
import { findPodGroups } from './pod-groups.ts'
import { hasLetter, mapLetters } from './pod-labels.ts'

type Format = (key: string, params?: Record<string, string | number>) => string

interface ChartContext {
  played: PlayedBlock
  groups: PodGroups
  /** The scene's pods and workloads are in several namespaces. */
  showsNamespaces: boolean
  t: Format
  translate: Translate
}

const MAX_FULL_CARDS = 3
const MAX_EMPTY_CARDS = 2
/** A longer tag would squeeze the row of cards, so it becomes a ReplicaSet's title. */
const MAX_SWATCH_TAG_LENGTH = 7
const MAX_LISTED_ENDPOINTS = 6
/** A command that takes less shows no elapsed time. */
const MIN_ELAPSED_MS = 10_000

const APPEARANCES: Readonly<Record<PodStatus, PodAppearance>> = {
  pending: 'starting',
  unschedulable: 'starting',
  starting: 'starting',
  initializing: 'starting',
  unready: 'unready',
  ready: 'ready',
  error: 'failed',
  crashed: 'failed',
  failed: 'failed',
  completed: 'completed',
  terminating: 'terminating',
}

const hasErrors = ({ steps }: PlayedBlock) => steps.some(({ state }) => getErrorRate(state) > 0)
const isDown = ({ node = '' }: PodState, { switches }: ClusterState) => switches[node] === 'off'

const listEndpoints = ({ services }: ClusterState, name: string) =>
  Object.hasOwn(services, name) ? services[name]! : []

/** The endpoints of the Service that is drawn. Without its controller, they can include pods that are gone. */
const listDrawnEndpoints = ({ state, service = '' }: SceneStep) =>
  state.endpoints ? Object.keys(state.endpoints) : listEndpoints(state, service)

function countNamespaces({ steps }: PlayedBlock): number {
  const objects = steps.flatMap(({ state }) => [...Object.values(state.pods), ...Object.values(state.workloads)])
  return new Set(objects.map(({ namespace }) => namespace)).size
}

function formatName(
  { name, namespace }: Pick<PodState, 'name' | 'namespace'>,
  { showsNamespaces }: ChartContext,
): string {
  return showsNamespaces ? `${namespace}/${name}` : name
}

function createPods(step: SceneStep, { played, groups }: ChartContext): ChartPod[] {
  const { state } = step
  const endpoints = listDrawnEndpoints(step)

  return Object.entries(played.labels).flatMap(([id, { label, short }]): ChartPod[] => {
    const pod = state.pods[id]
    if (!pod) return []
    const { colour, tag } = groups.ofPod(pod) ?? {}
    const isServed = state.endpoints?.[id]
    const appearance = isDown(pod, state) ? 'down' : APPEARANCES[pod.status]
    const visitors = isServed === undefined ? undefined : isServed ? 'served' : 'failing'
    const isEndpoint = endpoints.includes(id)
    return [{ id, label, short, tag, colour, node: pod.node, appearance, visitors, isEndpoint }]
  })
}

function createNodes(state: ClusterState, { t }: ChartContext): ChartNode[] {
  const { nodes, switches } = state
  return listNodeNames(state).map(id => {
    const node = nodes[id]
    const problem = !node ? 'deleted' : !node.isReady ? 'notready' : switches[id] !== 'on' && switches[id]
    const restriction = node?.isCordoned ? 'cordoned' : Boolean(node?.taints.length) && 'tainted'
    const condition = problem || restriction
    const details = node?.labels.join(', ')
    const status = condition && t('node', { node: id, state: condition })
    return {
      id,
      label: status ? [status, details].filter(Boolean).join(', ') : details ? t('named', { name: id, details }) : id,
      isOff: switches[id] === 'off',
      isFailing: Boolean(problem),
      isClosed: Boolean(restriction),
    }
  })
}

/** Lists the UIDs of a step's cards. With `showsSets`, a Deployment that has several ReplicaSets is followed by them. */
function listCards(state: ClusterState, { groups }: ChartContext, showsSets: boolean): string[] {
  const ids = groups.order.filter(id => state.workloads[id])
  const cards = ids
    .filter(id => !state.workloads[id]?.owner)
    .flatMap(id => [
      id,
      ...(showsSets && groups.listSets(id).length > 1 ? ids.filter(set => state.workloads[set]?.owner === id) : []),
    ])
  const hidden = cards.filter(id => isEmptySet(state, id)).slice(0, -MAX_EMPTY_CARDS)
  return cards.filter(id => !hidden.includes(id))
}

function isEmptySet(state: ClusterState, id: string): boolean {
  const workload = state.workloads[id]
  return workload?.owner !== undefined && workload.desired === 0
}

function createCards({ state, changed }: SceneStep, context: ChartContext, showsSets: boolean): ChartCard[] {
  const { groups, t } = context
  return listCards(state, context, showsSets).flatMap((id): ChartCard[] => {
    const workload = state.workloads[id]
    if (!workload) return []
    const { kind, owner, image, desired, schedule, result, succeeded = 0 } = workload
    const hasSetCards = showsSets && groups.listSets(id).length > 1
    const isFailed = result !== undefined && result !== 'Complete'
    const status = hasSetCards
      ? t('card.template', { image: image.replace(/.*\//, '') })
      : kind === 'Job'
        ? t('card.job', { state: isFailed ? 'failed' : 'other', succeeded, desired })
        : (schedule ?? t('card.ready', { ready: countReportedPods(state, id), desired }))
    const ownsChanged = !hasSetCards && changed.some(other => state.workloads[other]?.owner === id)
    const source = kind === 'Deployment' ? (findReplicaSets(state, id).current ?? groups.listSets(id).at(-1) ?? id) : id
    const group = hasSetCards ? undefined : groups.ofWorkload(source, image)
    const longTag = (group?.tag?.length ?? 0) > MAX_SWATCH_TAG_LENGTH ? group?.tag : undefined
    const swatch = group && { colour: group.colour, tag: longTag ? undefined : group.tag }
    const title = owner ? (longTag ?? kind) : `${kind} ${formatName(workload, context)}`
    return [
      {
        id,
        title,
        status,
        swatch,
        isChanged: changed.includes(id) || ownsChanged,
        isFailed,
        isEmpty: isEmptySet(state, id),
      },
    ]
  })
}

/** Shows an autoscaler's last measurement, or else its bounds. */
function createAutoscalerCards({ state, changed }: SceneStep, context: ChartContext): ChartCard[] {
  const { t, translate } = context
  const formatUsage = (usage = '') => translate(describeCpuUsage(usage))

  return Object.entries(state.autoscalers).map(([id, autoscaler]) => {
    const { usage, goal, minReplicas, maxReplicas } = autoscaler
    const status = usage
      ? t('card.autoscaler', { usage: formatUsage(usage), goal: formatUsage(goal) })
      : t('card.bounds', { minReplicas, maxReplicas })

    return {
      id,
      title: `HPA ${formatName(autoscaler, context)}`,
      status,
      isChanged: changed.includes(id),
      isFailed: false,
      isEmpty: false,
    }
  })
}

function listLoads({ loads }: ClusterState, { t }: ChartContext): WorkloadChart['legend'] {
  return Object.values(loads).map(({ name, milliCpu }) => ({
    text: t('legend.load', { name, cpus: milliCpu / 1_000 }),
  }))
}

/** Names a pod's state, with the reason for a failure. */
function formatPodStatus({ status, reason = 'Failed', exitCode = 0 }: PodState, { t }: ChartContext): string {
  const isExit = reason === 'Error' || reason === 'Completed'
  return t(`legend.${status}`, { reason: isExit ? t('exit-code', { code: exitCode }) : reason })
}

/** A pod that someone created directly is its own workload. Such pods get cards if they all fit. */
function createPodCards({ state, changed }: SceneStep, context: ChartContext, room: number): ChartCard[] {
  const cards = Object.entries(context.played.labels).flatMap(([id, { label, short }]): ChartCard[] => {
    const pod = state.pods[id]
    if (!pod || pod.owner || pod.generateName) return []
    const status = formatPodStatus(pod, context)
    return [
      {
        id,
        title: `Pod ${formatName(pod, context)}`,
        status: pod.restarts ? context.t('card.restarts', { status, count: pod.restarts }) : status,
        swatch: { colour: undefined, ...(short !== label && { tag: short }) },
        isChanged: changed.includes(id),
        isFailed: APPEARANCES[pod.status] === 'failed',
        isEmpty: false,
      },
    ]
  })
  return cards.length <= room ? cards : []
}

/** Explains the states of the pods that have no card, their letters, and their restarts. */
function createLegend(state: ClusterState, pods: readonly ChartPod[], context: ChartContext): WorkloadChart['legend'] {
  const { t } = context
  const states = pods.flatMap(({ id, appearance, colour, node }) => {
    const pod = state.pods[id]
    if (!pod || !node || appearance === 'ready') return []
    return [{ text: appearance === 'down' ? t('legend.down') : formatPodStatus(pod, context), appearance, colour }]
  })
  const names = pods
    .filter(pod => pod.short !== pod.label && hasLetter(pod))
    .map(({ short, label }) => ({ text: `${short} = ${label}` }))
  const restarts = pods.flatMap(({ id, label }) => {
    const count = state.pods[id]?.restarts
    return count ? [{ text: t('legend.restarts', { pod: label, count }) }] : []
  })
  return [
    ...names,
    ...states.filter(({ text }, index) => states.findIndex(other => other.text === text) === index),
    ...restarts,
  ]
}

/** The share that gets an answer if any click has errors, and otherwise the share of the newest group so far. */
function createFigure(
  step: number,
  pods: readonly ChartPod[],
  { played, groups, t, translate }: ChartContext,
): WorkloadChart['figure'] {
  const { state } = played.steps[step]!
  const serving = pods.filter(({ visitors }) => visitors)
  const getShare = (colour?: number) => serving.filter(pod => pod.colour === colour).length / (serving.length || 1)
  const [, ...later] = groups.serving.length > 1 ? groups.candidates : []
  const newest = later.findLast(({ firstStep }) => firstStep <= step) ?? later[0]
  const shares = newest
    ? groups.serving.map(({ colour }) => ({ colour, share: getShare(colour) })).filter(({ share }) => share > 0)
    : []
  const formatShare = (share: number) => translate(describePercent(Math.round(100 * share)))
  const rate = getErrorRate(state)
  if (rate > 0 || (!newest && hasErrors(played)))
    return { value: formatShare(1 - rate), label: t('figure.served'), colour: rate > 0 ? 'failing' : 'served', shares }
  if (!newest || (step === 0 && getShare(newest.colour) === 0)) return undefined
  const isOnlyVersion = newest.tag && groups.candidates.every(group => group === newest || group.tag !== newest.tag)
  // After a rollback, the new pods are those of an older ReplicaSet.
  const root = state.workloads[newest.owner]?.owner
  const isReplaced = root !== undefined && findReplicaSets(state, root).old.includes(newest.owner)
  if (!isOnlyVersion && !newest.name && isReplaced) return undefined
  const label = isOnlyVersion
    ? t('figure.version', { tag: newest.tag ?? '' })
    : newest.name
      ? t('figure.workload', { name: newest.name })
      : t('figure.new')
  return { value: formatShare(getShare(newest.colour)), label, colour: newest.colour, shares }
}

function createStrip(step: number, { played, t, translate }: ChartContext): WorkloadChart['strip'] {
  const times = played.steps.map(({ state }) => state.time)
  const [first = 0, last = 0, now = 0] = [times[0], times.at(-1), times[step]]
  if (!hasErrors(played) || last - first < 5_000) return undefined
  // The strip starts a little earlier, to show the traffic before the first command.
  const start = first - (last - first) / 10
  const toFraction = (time: number) => (time - start) / (last - start)
  const periods = played.errorRates
    .map(([from, rate], index, all) => ({ from, to: all[index + 1]?.[0] ?? last, rate }))
    .filter(({ rate }) => rate > 0)
  const duration = periods.reduce((sum, { from, to }) => sum + Math.max(0, Math.min(to, now) - from), 0)
  return {
    outages: periods.map(({ from, to, rate }) => ({
      from: from === first ? 0 : toFraction(from),
      to: toFraction(to),
      rate,
    })),
    stops: times.slice(0, step + 1).map(toFraction),
    label: t('strip.time'),
    ...(duration >= 1_500 && { errors: t('strip.errors', { duration: translate(describeDuration(duration)) }) }),
  }
}

function formatEndpoints(ids: readonly string[], { played, t }: ChartContext): string {
  const labels = Object.entries(played.labels).flatMap(([id, { label }]) => (ids.includes(id) ? [label] : []))
  const isListed = labels.length > 0 && labels.length <= MAX_LISTED_ENDPOINTS && labels.join(' ').length <= 15
  return isListed ? labels.join(labels.join('').length > 4 ? ' ' : ' · ') : t('endpoints', { count: labels.length })
}

/** Names the objects that the picture has no place for, and a Service's pods. */
function listWrittenObjects({ state, written = [] }: SceneStep, context: ChartContext): WorkloadChart['legend'] {
  return written.map(({ kind, name }) => {
    const endpoints = kind === 'Service' ? listEndpoints(state, name) : []
    const title = `${kind} ${name}`
    return {
      text:
        endpoints.length > 0
          ? context.t('named', { name: title, details: formatEndpoints(endpoints, context) })
          : title,
    }
  })
}

/** Lists the pods of each namespace. Those that share a name are told apart by their node. */
function listNamespaces(
  state: ClusterState,
  pods: readonly ChartPod[],
  { showsNamespaces, t }: ChartContext,
): WorkloadChart['legend'] {
  if (!showsNamespaces) return []

  const getNamespace = ({ id }: ChartPod) => state.pods[id]?.namespace
  const formatPod = ({ id, label, node }: ChartPod) =>
    node && pods.some(other => other.id !== id && other.label === label) ? `${label} (${node})` : label

  return [...new Set(pods.map(getNamespace))].map(namespace => {
    const members = pods.filter(pod => getNamespace(pod) === namespace)
    return { text: t('named', { name: `Namespace ${namespace}`, details: members.map(formatPod).join(' ') }) }
  })
}

function getProgram(actor: string): Writer {
  return actor === 'kubectl' || actor === 'kubelet' || actor === 'kube-scheduler' ? actor : 'kube-controller-manager'
}

export function createCharts(played: PlayedBlock, commands: readonly string[], translate: Translate): WorkloadChart[] {
  const t: Format = (key, params = {}) => translate({ key: `scene-block.${key}`, params })
  const context: ChartContext = {
    played,
    groups: findPodGroups(played),
    showsNamespaces: countNamespaces(played) > 1,
    t,
    translate,
  }
  // An autoscaler's card says more than those of the ReplicaSets.
  const showsSets = played.steps.every(
    ({ state }) =>
      Object.keys(state.autoscalers).length === 0 &&
      listCards(state, context, true).filter(id => !isEmptySet(state, id)).length <= MAX_FULL_CARDS,
  )
  return played.steps.map((step, index): WorkloadChart => {
    const { state, command, actor, output, service = '' } = step
    const pods = createPods(step, context)
    const workloadCards = createCards(step, context, showsSets)
    const autoscalerCards = createAutoscalerCards(step, context)
    const room = Math.max(0, MAX_FULL_CARDS - workloadCards.length)
    const cards = [...workloadCards, ...autoscalerCards.slice(0, room)]
    const podCards = createPodCards(step, context, MAX_FULL_CARDS - cards.length)
    return {
      type: 'workloads',
      command: command && {
        text: step.sleep ? `sleep ${step.sleep}` : (commands[command.index] ?? ''),
        isNew: command.click === 1,
        elapsed:
          command.elapsed > MIN_ELAPSED_MS
            ? t('elapsed', { duration: translate(describeDuration(command.elapsed)) })
            : undefined,
        output: output ? formatOutput(output, mapLetters(played.labels)).lines : [],
        isError: output?.isError ?? false,
      },
      actor: actor ? { name: translate(labelActor(actor)), program: getProgram(actor) } : undefined,
      labels: { apiServer: translate({ key: 'scene.board.name' }), pending: t('pending') },
      ...(state.switches['api-server'] === 'off' && { isApiServerOff: true }),
      cards: [...cards, ...podCards],
      nodes: createNodes(state, context),
      pods,
      ...(Object.hasOwn(state.services, service) && {
        service: {
          name: `Service ${service}`,
          endpoints: formatEndpoints(listDrawnEndpoints(step), context),
        },
      }),
      ...(state.endpoints && { figure: createFigure(index, pods, context) }),
      strip: createStrip(index, context),
      legend: [
        ...createLegend(
          state,
          pods.filter(pod => output ?? (pod.appearance === 'down' || !podCards.some(({ id }) => id === pod.id))),
          context,
        ),
        ...listStoppedComponents(state).map(component => ({ text: t('legend.stopped', { component }) })),
        ...listLoads(state, context),
        ...autoscalerCards
          .slice(room)
          .map(({ title, status }) => ({ text: t('named', { name: title, details: status }) })),
        ...listWrittenObjects(step, context),
        ...listNamespaces(state, pods, context),
      ],
    }
  })
}
