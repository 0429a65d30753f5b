/** What a watch may publish of its objects if it has `files`. A printer's cell or a field can hold anything. */
import type { Unstructured } from '#cluster/apiserver'
import type { Revision } from '#live/records'
import type { WatchInput } from '../input/watch-input.ts'
import type { RecordedWrite } from './recorded-write.ts'
import { resourceTypes } from '#cluster/apiserver'
import { RE_SIMULATED_IP } from '#cluster/privacy'
import { chooseSteps } from './choose-steps.ts'
import { formatFieldValue, listChangedFields } from './list-changed-fields.ts'
import { getObjectId } from './name-objects.ts'

export interface PublicValues {
  hasFiles: boolean
  isName: (object: Unstructured) => boolean
  /** Whether the names of the fields that it changes are public. */
  isRevision: (revision: Revision) => boolean
  /** Whether a step changes a label or a Service's selector from it or to it. */
  isLabelValue: (text: string) => boolean
  /** For one of the `PUBLIC_COLUMNS`, or for one image of IMAGES. */
  isCell: (object: Unstructured, header: string, text: string) => boolean
  isField: (object: Unstructured, path: string, text: string) => boolean
  /** For a parameter of the narrator's. */
  isWord: (text: string, param: string) => boolean
}

export const NONE = '<none>'

/** By built-in kind, the most telling first. */
export const PUBLIC_COLUMNS: Readonly<Record<string, readonly string[] | undefined>> = {
  Pod: ['STATUS', 'RESTARTS', 'NODE', 'READY', 'IP'],
  Node: ['STATUS'],
  Namespace: ['STATUS'],
  Deployment: ['READY', 'UP-TO-DATE', 'IMAGES', 'AVAILABLE'],
  ReplicaSet: ['DESIRED', 'READY', 'IMAGES', 'CURRENT'],
  StatefulSet: ['READY', 'IMAGES'],
  DaemonSet: ['DESIRED', 'READY', 'UP-TO-DATE', 'IMAGES', 'CURRENT', 'AVAILABLE'],
  Job: ['STATUS', 'COMPLETIONS'],
  CronJob: ['ACTIVE', 'SUSPEND'],
  HorizontalPodAutoscaler: ['REPLICAS'],
  PodDisruptionBudget: ['ALLOWED DISRUPTIONS'],
  Service: ['TYPE', 'CLUSTER-IP'],
  Endpoints: ['ENDPOINTS'],
  EndpointSlice: ['ENDPOINTS', 'READY'],
  ConfigMap: ['DATA'],
  Secret: ['DATA'],
  PersistentVolume: ['STATUS'],
  PersistentVolumeClaim: ['STATUS'],
  Event: ['REASON', 'TYPE', 'COUNT'],
}

/** A manifest can supply any other word, as a status's reason. */
const STATES = new Set(
  [
    'Pending Running Succeeded Failed Unknown Terminating Completed Error Init PodInitializing ContainerCreating',
    'CrashLoopBackOff ErrImagePull ImagePullBackOff ErrImageNeverPull InvalidImageName CreateContainerConfigError',
    'RunContainerError StartError PostStartHookError OOMKilled Evicted SchedulingGated UnexpectedAdmissionError',
    'OutOfcpu OutOfmemory OutOfpods NodeAffinity NodePorts PodOSNotSupported PodOSSelectorNodeLabelDoesNotMatch',
    'Ready NotReady SchedulingDisabled Complete Suspended FailureTarget SuccessCriteriaMet',
    'Active Available Bound Released Lost ClusterIP NodePort LoadBalancer ExternalName',
  ].flatMap(line => line.split(' ')),
)

/** Counts and states, which are public for any object. */
const STATE_PATHS = [
  /^metadata\.deletionTimestamp$/,
  /^spec\.(?:replicas|unschedulable|suspend|paused)$/,
  /^status\.(?:\w*[Rr]eplicas|active|succeeded|failed|conditions\[\w+\])$/,
]

/** These hold a manifest's own words. A value is public only if a step changes such a field from it or to it. */
const TEXT_PATHS = [
  /^(?:spec\.template\.)?metadata\.(?:labels\.|finalizers\b)/,
  /^spec\.(?:nodeName|taints)$|^status\.phase$/,
  /^spec\.(?:template\.spec\.)?(?:initC|c)ontainers\[\d+\]\.image$/,
]

/** An annotation can hold a copy of the data. */
const RE_PUBLIC_SECRET_PATH = /^metadata\.labels\./
const RE_SELECTOR_PATH = /^spec\.selector\./
const RE_STATE_SEPARATOR = /:\d+\/\d+$|[,:]/
const RE_WORD_SEPARATOR = /[\s"'=:,{}]+/
const RE_IP = /\d+\.\d+\.\d+\.\d+/g
const RE_SIMULATED_NODE = /^(?:node|gpu)-\d$/

const matchesPath = (patterns: readonly RegExp[], path: string) => patterns.some(pattern => pattern.test(path))
const isState = (text: string) => text.split(RE_STATE_SEPARATOR).every(word => !word || STATES.has(word))

/** The Events that a component has reported, and that no command has written. */
function listReportedEvents(revisions: readonly Revision[]): Set<string> {
  const events = revisions.filter(({ object }) => object.kind === 'Event')
  const reported = new Set(events.filter(({ type }) => type === 'ADDED').map(({ object }) => object.metadata.uid))

  for (const { request, object } of events) if (request.client === 'kubectl') reported.delete(object.metadata.uid)
  return reported
}

function listChangedTexts({ type, object, previous = object }: Revision): (string | undefined)[] {
  const fields = type === 'MODIFIED' ? listChangedFields(previous, object) : []

  return fields
    .filter(({ path }) => matchesPath(TEXT_PATHS, path) || (object.kind === 'Service' && RE_SELECTOR_PATH.test(path)))
    .flatMap(({ read }) => [formatFieldValue(read(previous)), formatFieldValue(read(object))])
}

export function createPublicValues(input: WatchInput, recording: readonly RecordedWrite[]): PublicValues {
  const files = Object.values(input.files)
  const hasFiles = files.length > 0

  const steps = hasFiles ? recording.flatMap(write => chooseSteps({ input, write })) : []
  const shown = steps.flatMap(({ columns }) => columns.flat())
  const shownNumbers = new Set(shown.map(({ number }) => number))
  const shownIds = new Set(shown.map(({ object }) => getObjectId(object)))
  const changedTexts = new Set(shown.flatMap(listChangedTexts))

  const commands = recording.map(({ command }) => command.split(RE_WORD_SEPARATOR))
  const suppliedIPs = new Set([...files, ...input.setup, ...input.writes].flatMap(text => text.match(RE_IP) ?? []))
  const reportedEvents = listReportedEvents(recording.flatMap(({ revisions }) => revisions))

  function isCell({ kind, metadata }: Unstructured, header: string, text: string): boolean {
    if (!hasFiles || text === NONE) return true
    if (kind === 'Event') return reportedEvents.has(metadata.uid)
    if (header === 'IMAGES') return changedTexts.has(formatFieldValue(text))
    if (header === 'NODE') return changedTexts.has(text) || RE_SIMULATED_NODE.test(text)
    if (header.endsWith('IP')) return text === 'None' || (RE_SIMULATED_IP.test(text) && !suppliedIPs.has(text))

    return !['STATUS', 'TYPE'].includes(header) || isState(text)
  }

  function isField({ kind }: Unstructured, path: string, text: string): boolean {
    if (kind === 'Secret' && !RE_PUBLIC_SECRET_PATH.test(path)) return false

    const isListed = matchesPath(STATE_PATHS, path) || (matchesPath(TEXT_PATHS, path) && changedTexts.has(text))
    // A custom resource can have a whole object at one of these paths.
    if (!hasFiles || (isListed && !text.includes('{'))) return true

    return commands.some(words => words.includes(path.split('.').at(-1)!) && words.includes(text))
  }

  function isWord(text: string, param: string): boolean {
    if (!hasFiles) return true
    if (param === 'kind') return resourceTypes.some(({ kind }) => kind === text)
    if (param === 'name') return shown.some(({ object }) => object.metadata.name === text)
    if (param === 'image') return changedTexts.has(formatFieldValue(text))
    if (param === 'node') return changedTexts.has(text) || RE_SIMULATED_NODE.test(text)

    return param === 'reason' && isState(text)
  }

  return {
    hasFiles,
    isName: object => !hasFiles || shownIds.has(getObjectId(object)),
    isRevision: ({ number }) => !hasFiles || shownNumbers.has(number),
    isLabelValue: text => !hasFiles || changedTexts.has(text),
    isCell,
    isField,
    isWord,
  }
}
