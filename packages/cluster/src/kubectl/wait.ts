/** `kubectl wait`. Models staging/src/k8s.io/kubectl/pkg/cmd/wait/wait.go */
import type { Unstructured } from '../apiserver/status-errors.ts'
import type { CommandContext } from './command-context.ts'
import type { TargetObject } from './resolve-resources.ts'
import { listAndWatch } from './command-context.ts'
import { waitForDeletion } from './delete.ts'
import { isNotFound, NotModelledError, UsageError } from './errors.ts'
import { findRelaxedJsonPath } from './jsonpath.ts'
import { buildApiPath, fetchTargetObjects, getQualifiedKind } from './resolve-resources.ts'

export const waitFlags = 'for= timeout= selector/l= all'

const DEFAULT_WAIT_MS = 30_000

type Predicate = (object: Unstructured) => boolean

/** Parses `PATH=VALUE`, or `PATH` for a field that only has to exist. */
function parseJsonPathCondition(text: string): Predicate {
  const [, path, expected] = /^(\{.*\}|[^={}]+)(?:=(.+))?$/s.exec(text) ?? []
  if (!path) throw new NotModelledError(`kubectl wait --for=jsonpath=${text}`)
  return object => {
    const [value, ...more] = findRelaxedJsonPath(object, path)
    if (value === undefined || expected === undefined) return value !== undefined
    if (more.length) throw new UsageError('given jsonpath expression matches more than one value')
    if (typeof value === 'object')
      throw new UsageError('jsonpath leads to a nested object or list which is not supported')
    return String(value).trim() === expected.replaceAll(/^["']|["']$/g, '').trim()
  }
}

function parseCondition(text: string): Predicate {
  if (text.startsWith('jsonpath=')) return parseJsonPathCondition(text.slice('jsonpath='.length))
  if (text === 'create') throw new NotModelledError('kubectl wait --for=create')
  const [, type, value = 'true'] = /^condition=([^=]+)(?:=(.*))?$/.exec(text.toLowerCase()) ?? []
  if (!type) throw new UsageError(`unrecognized condition: ${JSON.stringify(text)}`)
  return ({ status }) =>
    status?.conditions?.some(
      (condition: Unstructured) => condition.type.toLowerCase() === type && condition.status.toLowerCase() === value,
    )
}

async function waitUntil(context: CommandContext, target: TargetObject, isMet: Predicate): Promise<void> {
  const { resource } = target
  const { name, namespace } = target.object.metadata
  const path = buildApiPath(resource, namespace)
  const events = listAndWatch(context, path, `metadata.name=${name}`, {
    timeoutSubject: `${resource.resource}/${name}`,
  })
  for await (const { type, object } of events) {
    if (type === 'DELETED') throw new UsageError(`${resource.resource} ${JSON.stringify(name)} was deleted`)
    if (isMet(object)) return
  }
}

export async function runWait(context: CommandContext): Promise<void> {
  const condition = context.flags.getString('for') ?? ''
  const isMet = condition === 'delete' ? undefined : parseCondition(condition)
  context.deadline ??= context.api.now() + (context.flags.getDuration('timeout') ?? DEFAULT_WAIT_MS)
  const targets = await fetchTargetObjects(context).catch(error => {
    if (!isMet && isNotFound(error)) return []
    throw error
  })
  if (!targets.length && isMet) throw new UsageError('no matching resources found')
  for (const target of targets) {
    const { name, namespace, uid } = target.object.metadata
    if (isMet) await waitUntil(context, target, isMet)
    else await waitForDeletion(context, { resource: target.resource, name, namespace }, uid)
    context.print(`${getQualifiedKind(target.resource)}/${name} condition met`)
  }
}
