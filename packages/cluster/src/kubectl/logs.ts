/**
 * `logs` and `events`
 *
 * Models staging/src/k8s.io/kubectl/pkg/cmd/{logs,events}
 */
import type { Unstructured } from '../apiserver/status-errors.ts'
import type { CoreEvent, List } from '../objects.ts'
import type { CommandContext } from './command-context.ts'
import { followLog } from '../follow-log.ts'
import { callApi, formatQuery } from './command-context.ts'
import { formatEventAge, getLastSeenTime } from './describe/events.ts'
import { formatSelector } from './describe/writer.ts'
import { ApiStatusError, ArgumentError, isNotFound, UsageError } from './errors.ts'
import { fetchObject, fetchTargetObjects, resolveTargets } from './resolve-resources.ts'
import { alignTable } from './table.ts'

export const logsFlags = 'container/c= follow/f previous/p tail= timestamps all-containers selector/l= prefix since='

/** The default of `--tail` when a selector is given. */
const SELECTOR_TAIL_LINES = 10

function compareByCreation(a: Unstructured, b: Unstructured) {
  return Date.parse(a.metadata.creationTimestamp) - Date.parse(b.metadata.creationTimestamp)
}

/** Returns the pod that `NAME` or `TYPE/NAME` refers to. For a workload or a Service, that is its oldest pod. */
export async function findPod(context: CommandContext, target: string): Promise<Unstructured> {
  const { namespace, warn } = context
  const object = await fetchObject(context, target.includes('/') ? target : `pods/${target}`)
  if (object.kind === 'Pod') return object
  if (!object.spec?.selector) {
    const type = `*v1.${object.kind}`
    throw new UsageError(`cannot get the logs from ${type}: selector for ${type} not implemented`)
  }
  const { items } = await callApi(
    context,
    'GET',
    `/api/v1/namespaces/${namespace}/pods${formatQuery({ labelSelector: formatSelector(object.spec.selector) })}`,
  )
  const pods = (items as Unstructured[]).sort(compareByCreation)
  const [first] = pods
  if (!first) throw new UsageError(`no pods found for ${target}`)
  if (pods.length > 1) warn(`Found ${pods.length} pods, using pod/${first.metadata.name}`)
  return first
}

async function findLogPods(context: CommandContext): Promise<Unstructured[]> {
  const { args, flags, namespace, warn } = context
  if (flags.getString('selector')) {
    if (args.length) throw new ArgumentError('only a selector (-l) or a POD name is allowed')
    const pods = (await fetchTargetObjects(context, ['pods'])).map(({ object }) => object)
    if (!pods.length) warn(`No resources found in ${namespace} namespace.`)
    return pods
  }
  const [target, container, ...more] = args
  if (!target || more.length) {
    throw new ArgumentError(
      "expected 'logs [-f] [-p] (POD | TYPE/NAME) [-c CONTAINER]'.\n" +
        'POD or TYPE/NAME is a required argument for the logs command',
    )
  }
  if (container) flags.add('container', container)
  try {
    return [await findPod(context, target)]
  } catch (error) {
    if (!isNotFound(error)) throw error
    const message = `error from server (NotFound): ${error.message} in namespace ${JSON.stringify(namespace)}`
    throw new UsageError(message, { cause: error })
  }
}

/** @throws {UsageError} if `--container` names a container that the pod doesn't have */
export function validateContainerFlag({ flags }: CommandContext, { metadata, spec }: Unstructured): void {
  const requested = flags.getString('container')
  const containers: Unstructured[] = [...spec.containers, ...(spec.initContainers ?? [])]
  if (requested && !containers.some(({ name }) => name === requested))
    throw new UsageError(`container ${requested} is not valid for pod ${metadata.name}`)
}

/** Prints a container's log, and follows it if requested. */
async function printLog(context: CommandContext, { metadata }: Unstructured, container: string): Promise<void> {
  const { flags, print, api, signal } = context
  const isSet = (flag: string) => (flags.getBoolean(flag) ? 'true' : undefined)
  const tail = flags.getNumber('tail') ?? (flags.getString('selector') ? SELECTOR_TAIL_LINES : -1)
  const since = flags.getDuration('since')
  const queryString = formatQuery({
    container,
    previous: isSet('previous'),
    timestamps: isSet('timestamps'),
    tailLines: tail < 0 ? undefined : tail,
    sinceSeconds: since && Math.ceil(since / 1000),
  })
  const path = `/api/v1/namespaces/${metadata.namespace}/pods/${metadata.name}/log${queryString}`
  const show = (lines: readonly string[]) =>
    lines.length &&
    print(
      lines.map(line => (flags.getBoolean('prefix') ? `[pod/${metadata.name}/${container}] ${line}` : line)).join('\n'),
    )
  if (!flags.getBoolean('follow')) {
    const text = (await callApi(context, 'GET', path)) as unknown as string
    show(text.split('\n').slice(0, -1))
    return
  }
  const log = followLog(api.ask, path, () => api.sleep(1_000))
  let chunk = await log.next()
  while (!chunk.done && !signal.aborted) {
    show(chunk.value)
    chunk = await log.next()
  }
  if (chunk.done && chunk.value) throw new ApiStatusError(chunk.value)
}

export async function runLogs(context: CommandContext): Promise<void> {
  const { flags, warn } = context
  const jobs: (() => Promise<void>)[] = []
  for (const pod of await findLogPods(context)) {
    validateContainerFlag(context, pod)
    const [names, initNames] = [pod.spec.containers, pod.spec.initContainers ?? []].map(list =>
      list.map(({ name }: Unstructured) => name),
    ) as [string[], string[]]
    const isChosen = flags.getString('container') !== undefined || flags.getBoolean('all-containers')
    if (!isChosen && names.length + initNames.length > 1) {
      warn(
        `Defaulted container ${JSON.stringify(names[0])} out of: ` +
          `${[...names, ...initNames.map(name => `${name} (init)`)].join(', ')}`,
      )
    }
    for (const container of flags.getBoolean('all-containers')
      ? [...initNames, ...names]
      : [flags.getString('container') ?? names[0]!]) {
      jobs.push(() => printLog(context, pod, container))
    }
  }
  if (flags.getBoolean('follow')) {
    await Promise.all(jobs.map(job => job()))
    return
  }
  for (const job of jobs) await job()
}

export const eventsFlags = 'all-namespaces/A for= types= no-headers'

export async function runEvents(context: CommandContext): Promise<void> {
  const { flags, namespace, api, print, warn } = context
  const allNamespaces = flags.getBoolean('all-namespaces')
  const about = flags.getString('for')
  const [target] = about ? await resolveTargets(context, [about]) : []
  const types = flags.getList('types').map(type => type.toLowerCase())
  if (types.some(type => type !== 'normal' && type !== 'warning'))
    throw new UsageError('valid --types are Normal or Warning')
  const fieldSelector = target && `involvedObject.kind=${target.resource.kind},involvedObject.name=${target.name}`
  const { items } = await callApi<List<CoreEvent>>(
    context,
    'GET',
    `/api/v1/${allNamespaces ? '' : `namespaces/${namespace}/`}events${formatQuery({ fieldSelector, limit: 500 })}`,
  )
  const matching = items
    .filter(({ type = '' }) => !types.length || types.includes(type.toLowerCase()))
    .sort((a, b) => getLastSeenTime(a) - getLastSeenTime(b))
  if (!matching.length) return warn(allNamespaces ? 'No events found.' : `No events found in ${namespace} namespace.`)
  const rows = matching.map(event =>
    [
      ...(allNamespaces ? [event.metadata.namespace] : []),
      formatEventAge(event, api.now()),
      event.type,
      event.reason,
      `${event.involvedObject.kind ?? ''}/${event.involvedObject.name ?? ''}`,
      (event.message ?? '').trim(),
    ].join('\t'),
  )
  const headers = [...(allNamespaces ? ['NAMESPACE'] : []), 'LAST SEEN', 'TYPE', 'REASON', 'OBJECT', 'MESSAGE'].join(
    '\t',
  )
  print(alignTable(flags.getBoolean('no-headers') ? rows : [headers, ...rows]))
}
