/**
 * `kubectl rollout`
 *
 * Models staging/src/k8s.io/kubectl/pkg/{cmd/rollout,polymorphichelpers}
 */
import type { Unstructured } from '../apiserver/status-errors.ts'
import type { Deployment, Stored } from '../objects.ts'
import type { CommandContext } from './command-context.ts'
import type { TargetObject } from './resolve-resources.ts'
import { LAST_APPLIED_ANNOTATION } from './apply.ts'
import { callApi, listAndWatch } from './command-context.ts'
import { writePodTemplate } from './describe/containers.ts'
import { DescribeWriter } from './describe/writer.ts'
import { AggregatedError, ApiStatusError, NotModelledError, UsageError } from './errors.ts'
import { toGoJson } from './printers.ts'
import {
  CHANGE_CAUSE_ANNOTATION,
  fetchReplicaSets,
  getRevision,
  getTemplateWithoutHash,
  revisionKey,
} from './replica-sets.ts'
import { buildApiPath, fetchTargetObjects, getQualifiedKind, getQualifiedResource } from './resolve-resources.ts'
import { alignColumns, describeLayout } from './tabwriter.ts'

const STRATEGIC_MERGE_PATCH = 'application/strategic-merge-patch+json'
const RESTARTED_AT_ANNOTATION = 'kubectl.kubernetes.io/restartedAt'
const rolloutKinds = ['Deployment', 'DaemonSet', 'StatefulSet']

/** Without a name, selects all objects of the type. @throws {UsageError} for kinds that have no rollouts */
async function fetchWorkloads<T = Unstructured>(
  context: CommandContext,
  kinds: readonly string[] = rolloutKinds,
): Promise<TargetObject<T>[]> {
  if (!context.args.length) throw new UsageError('required resource not specified')
  const found = await fetchTargetObjects<T>(context, context.args, { continueOnError: true, selectsAll: true })
  if (!found.length && !context.errors.length) context.warn(`No resources found in ${context.namespace} namespace.`)
  const other = found.find(({ resource }) => !kinds.includes(resource.kind))
  if (other) {
    const message = `this rollout command for ${getQualifiedResource(other.resource)}`
    throw rolloutKinds.includes(other.resource.kind)
      ? new NotModelledError(message)
      : new UsageError(`${getQualifiedResource(other.resource)} have no rollouts`)
  }
  return found
}

/** Models rollout_status.go */
function getDeploymentStatus({ metadata, spec, status }: Unstructured): { text: string; done: boolean } {
  const { updatedReplicas = 0, replicas = 0, availableReplicas = 0, conditions = [] } = status
  const createWaitingStatus = (what: string) => ({
    text: `Waiting for deployment "${metadata.name}" rollout to finish: ${what}...`,
    done: false,
  })
  if (metadata.generation > (status.observedGeneration ?? 0))
    return { text: 'Waiting for deployment spec update to be observed...', done: false }
  if (
    conditions.some(({ type, reason }: Unstructured) => type === 'Progressing' && reason === 'ProgressDeadlineExceeded')
  )
    throw new UsageError(`deployment "${metadata.name}" exceeded its progress deadline`)
  if (updatedReplicas < spec.replicas)
    return createWaitingStatus(`${updatedReplicas} out of ${spec.replicas} new replicas have been updated`)
  if (replicas > updatedReplicas)
    return createWaitingStatus(`${replicas - updatedReplicas} old replicas are pending termination`)
  if (availableReplicas < updatedReplicas)
    return createWaitingStatus(`${availableReplicas} of ${updatedReplicas} updated replicas are available`)
  return { text: `deployment "${metadata.name}" successfully rolled out`, done: true }
}

function getDaemonSetStatus({ metadata, status }: Unstructured): { text: string; done: boolean } {
  const {
    updatedNumberScheduled: updated = 0,
    desiredNumberScheduled: desired = 0,
    numberAvailable: available = 0,
  } = status
  const createWaitingStatus = (what: string) => ({
    text: `Waiting for daemon set "${metadata.name}" rollout to finish: ${what}...`,
    done: false,
  })
  if (metadata.generation > (status.observedGeneration ?? 0))
    return { text: 'Waiting for daemon set spec update to be observed...', done: false }
  if (updated < desired) return createWaitingStatus(`${updated} out of ${desired} new pods have been updated`)
  return available < desired
    ? createWaitingStatus(`${available} of ${desired} updated pods are available`)
    : { text: `daemon set "${metadata.name}" successfully rolled out`, done: true }
}

async function runStatus(context: CommandContext): Promise<void> {
  for (const {
    resource,
    object: { metadata },
  } of await fetchWorkloads(context, ['Deployment', 'DaemonSet'])) {
    const getStatus = resource.kind === 'Deployment' ? getDeploymentStatus : getDaemonSetStatus
    const changes = listAndWatch(context, buildApiPath(resource, metadata.namespace), `metadata.name=${metadata.name}`)
    for await (const { type, object } of changes) {
      if (type === 'DELETED') throw new UsageError('object has been deleted')
      const { text, done } = getStatus(object)
      context.print(text)
      if (done || !context.flags.getBoolean('watch', true)) break
    }
  }
}

async function runHistory(context: CommandContext): Promise<void> {
  const revision = context.flags.getNumber('revision')
  for (const { resource, object } of await fetchWorkloads<Stored<Deployment>>(context, ['Deployment'])) {
    const sets = (await fetchReplicaSets(context, object)).sort((a, b) => getRevision(a) - getRevision(b))
    const title = `${getQualifiedKind(resource)}/${object.metadata.name}`
    if (revision) {
      const set = sets.find(each => getRevision(each) === revision) ?? fail(`unable to find the specified revision`)
      const page = new DescribeWriter()
      const { metadata, spec } = set.spec.template!
      const cause = set.metadata.annotations?.[CHANGE_CAUSE_ANNOTATION]
      const annotations = { ...metadata?.annotations, ...(cause && { [CHANGE_CAUSE_ANNOTATION]: cause }) }
      writePodTemplate(page, { metadata: { ...metadata, annotations }, spec })
      context.print(`${title} with revision #${revision}\n${page.toUnalignedString()}`)
      continue
    }
    const rows = sets.map(
      set => `${getRevision(set)}\t${set.metadata.annotations?.[CHANGE_CAUSE_ANNOTATION] || '<none>'}`,
    )
    context.print(`${title} \n${alignColumns(['REVISION\tCHANGE-CAUSE', ...rows].join('\n'), describeLayout)}\n`)
  }
}

function fail(message: string): never {
  throw new UsageError(message)
}

/** Annotations that a rollback doesn't copy from the ReplicaSet to the Deployment. */
const annotationsToSkip = [
  LAST_APPLIED_ANNOTATION,
  revisionKey,
  'deployment.kubernetes.io/revision-history',
  'deployment.kubernetes.io/desired-replicas',
  'deployment.kubernetes.io/max-replicas',
]

async function runUndo(context: CommandContext): Promise<void> {
  const toRevision = context.flags.getNumber('to-revision') ?? 0
  for (const { resource, object } of await fetchWorkloads<Stored<Deployment>>(context, ['Deployment'])) {
    const { metadata, spec } = object
    if (metadata.annotations?.[LAST_APPLIED_ANNOTATION]) {
      context.warn(
        `Warning: resource ${resource.resource}/${metadata.name} was previously managed with 'kubectl apply'. ` +
          `Rolling back will not update the ${LAST_APPLIED_ANNOTATION} annotation, ` +
          `which may cause unexpected behavior on future 'kubectl apply' operations. ` +
          `Consider using 'kubectl apply' with your previous configuration file instead.`,
      )
    }
    const sets = (await fetchReplicaSets(context, object)).sort((a, b) => getRevision(b) - getRevision(a))
    const set = toRevision ? sets.find(each => getRevision(each) === toRevision) : sets[1]
    if (!set) {
      throw new UsageError(
        toRevision
          ? `unable to find specified revision ${toRevision} in history`
          : `no rollout history found for deployment ${JSON.stringify(metadata.name)}`,
      )
    }
    if (spec.paused) {
      throw new UsageError(
        "you cannot rollback a paused deployment; resume it first with 'kubectl rollout resume' and try again",
      )
    }
    const template = getTemplateWithoutHash(set)
    const title = `${getQualifiedKind(resource)}/${metadata.name}`
    if (toGoJson(template) === toGoJson(getTemplateWithoutHash(object))) {
      context.print(`${title} skipped rollback (current template already matches revision ${toRevision})`)
      continue
    }
    const pick = (from: Record<string, string> = {}, own: boolean) =>
      Object.fromEntries(Object.entries(from).filter(([key]) => annotationsToSkip.includes(key) === own))
    const annotations = { ...pick(metadata.annotations, true), ...pick(set.metadata.annotations, false) }
    await callApi(context, 'PATCH', buildApiPath(resource, metadata.namespace, metadata.name), {
      type: 'application/json-patch+json',
      body: [
        { op: 'replace', path: '/spec/template', value: template },
        { op: 'replace', path: '/metadata/annotations', value: annotations },
      ],
    })
    context.print(`${title} rolled back`)
  }
}

/** Reports why a workload can't be changed. kubectl still goes on with the others. */
function reportUnchanged({ errors }: CommandContext, { resource, object }: TargetObject, reason: string): void {
  errors.push(new UsageError(`${getQualifiedResource(resource)} ${JSON.stringify(object.metadata.name)} ${reason}`))
}

/** Prints `outcome` after the workload's name, or reports why the patch failed. */
async function patchWorkload(
  context: CommandContext,
  { resource, object: { metadata } }: TargetObject,
  spec: Unstructured,
  outcome: string,
): Promise<void> {
  const path = buildApiPath(resource, metadata.namespace, metadata.name)
  try {
    await callApi(context, 'PATCH', path, { type: STRATEGIC_MERGE_PATCH, body: { spec } })
    context.print(`${getQualifiedKind(resource)}/${metadata.name} ${outcome}`)
  } catch (error) {
    if (!(error instanceof ApiStatusError)) throw error
    context.errors.push(new AggregatedError(`failed to patch: ${error.message}`))
  }
}

async function runRestart(context: CommandContext): Promise<void> {
  // kubectl omits fractional seconds.
  const restartedAt = new Date(context.api.now()).toISOString().replace(/\.\d+/, '')
  const template = { metadata: { annotations: { [RESTARTED_AT_ANNOTATION]: restartedAt } } }

  for (const workload of await fetchWorkloads(context)) {
    const { metadata, spec } = workload.object
    if (spec.paused) {
      reportUnchanged(context, workload, "can't restart paused deployment (run rollout resume first)")
    } else if (spec.template.metadata.annotations?.[RESTARTED_AT_ANNOTATION] === restartedAt) {
      const advice =
        'if restart has already been triggered within the past second, please wait before attempting to trigger another'
      context.errors.push(new AggregatedError(`failed to create patch for ${metadata.name}: ${advice}`))
    } else {
      await patchWorkload(context, workload, { template }, 'restarted')
    }
  }
}

function createPauseCommand(paused: boolean) {
  return async (context: CommandContext): Promise<void> => {
    for (const workload of await fetchWorkloads(context, ['Deployment'])) {
      if ((workload.object.spec.paused ?? false) === paused)
        reportUnchanged(context, workload, `is ${paused ? 'already' : 'not'} paused`)
      else await patchWorkload(context, workload, { paused: paused || null }, paused ? 'paused' : 'resumed')
    }
  }
}

const selectorFlag = 'selector/l='

export const rolloutCommands = {
  'rollout status': { flags: `watch/w timeout= ${selectorFlag}`, run: runStatus },
  'rollout history': { flags: `revision= ${selectorFlag}`, run: runHistory },
  'rollout undo': { flags: `to-revision= ${selectorFlag}`, run: runUndo },
  'rollout restart': { flags: selectorFlag, run: runRestart },
  'rollout pause': { flags: selectorFlag, run: createPauseCommand(true) },
  'rollout resume': { flags: selectorFlag, run: createPauseCommand(false) },
}
