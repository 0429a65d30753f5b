/** `kubectl set env`. Models staging/src/k8s.io/kubectl/pkg/cmd/set/set_env.go */
import type { Unstructured } from '../apiserver/status-errors.ts'
import type { CommandContext } from './command-context.ts'
import { callApi } from './command-context.ts'
import { ApiStatusError, NotModelledError, UsageError } from './errors.ts'
import { splitTargetsAndChanges } from './parse-values.ts'
import { findPodSpec } from './pod-spec.ts'
import { buildApiPath, fetchObject, fetchTargetObjects, getQualifiedKind } from './resolve-resources.ts'
import { createThreeWayPatch } from './three-way-patch.ts'

export const setEnvFlags = 'env/e= from= keys= prefix= list overwrite containers/c= selector/l= all'

/** Returns one reference for each key of the ConfigMap or Secret named by `--from`. */
async function getReferences(context: CommandContext, from: string): Promise<Unstructured[]> {
  const { kind, metadata, data = {} } = await fetchObject(context, from)
  if (kind !== 'ConfigMap' && kind !== 'Secret') throw new UsageError('unsupported resource specified in --from')
  const keys = context.flags.getString('keys')?.split(',') ?? Object.keys(data)
  return Object.keys(data)
    .sort()
    .filter(key => keys.includes(key))
    .map(key => {
      const name = key.replaceAll(/\W/g, '_').toUpperCase()
      if (name !== key) context.warn(`Warning: key ${key} transferred to ${name}`)
      return {
        name,
        valueFrom: { [kind === 'Secret' ? 'secretKeyRef' : 'configMapKeyRef']: { name: metadata.name, key } },
      }
    })
}

function formatVariable({ name, value = '', valueFrom }: Unstructured): string {
  if (!valueFrom) return `${name}=${value}`
  const { configMapKeyRef, secretKeyRef, fieldRef } = valueFrom
  const reference = configMapKeyRef ?? secretKeyRef
  if (!reference && !fieldRef) throw new NotModelledError('listing a resourceFieldRef')
  return reference
    ? `# ${name} from ${secretKeyRef ? 'secret' : 'configmap'} ${reference.name}, key ${reference.key}`
    : `# ${name} from field path ${fieldRef.fieldPath}`
}

function updateEnv(env: Unstructured[], added: Unstructured[], removed: string[]): Unstructured[] {
  const findAdded = (name: string) => added.findLast(each => each.name === name)
  return [
    ...env.filter(({ name }) => !removed.includes(name)).map(each => findAdded(each.name) ?? each),
    ...added.filter(each => each === findAdded(each.name) && !env.some(({ name }) => name === each.name)),
  ]
}

export async function runSetEnv(context: CommandContext): Promise<void> {
  const { args, flags, print } = context
  const { targets, changes: changeArgs } = splitTargetsAndChanges(args, 'environment')
  if (!targets.length)
    throw new UsageError('one or more resources must be specified as <resource> <name> or <resource>/<name>')
  const changes = [...flags.getAll('env'), ...changeArgs]
  const from = flags.getString('from')
  const removed = changes.filter(each => !each.includes('=')).map(each => each.slice(0, -1))
  const added: Unstructured[] = [
    ...changes
      .filter(each => each.includes('='))
      .map(each => ({ name: each.split('=')[0], value: each.slice(each.indexOf('=') + 1) })),
    ...(from ? await getReferences(context, from) : []),
  ].map(each => ({ ...each, name: `${flags.getString('prefix') ?? ''}${each.name}` }))
  const containerName = flags.getString('containers') ?? '*'
  for (const { resource, object } of await fetchTargetObjects(context, targets)) {
    const { metadata } = object
    const updated = structuredClone(object)
    const { podSpec } = findPodSpec({ resource, object: updated })
    const containers = [...(podSpec.initContainers ?? []), ...podSpec.containers].filter(
      ({ name }) => containerName === '*' || name === containerName,
    )
    if (!containers.length)
      context.warn(
        `Warning: ${resource.kind}/${metadata.name} does not have any containers matching ${JSON.stringify(containerName)}`,
      )
    for (const container of containers) {
      const env: Unstructured[] = container.env ?? []
      const conflict = env.find(({ name, value }) => added.some(each => each.name === name && each.value !== value))
      if (conflict && !flags.getBoolean('overwrite', true))
        throw new UsageError(`'${conflict.name}' already has a value (${conflict.value}), and --overwrite is false`)
      container.env = updateEnv(env, added, removed)
      if (flags.getBoolean('list'))
        print(
          [
            `# ${resource.kind} ${metadata.name}, container ${container.name}`,
            ...container.env.map(formatVariable),
          ].join('\n'),
        )
      if (!container.env.length) delete container.env
    }
    const body = createThreeWayPatch(object, updated, object, resource)
    if (flags.getBoolean('list') || !Object.keys(body).length) continue
    const path = `${buildApiPath(resource, metadata.namespace, metadata.name)}?fieldManager=kubectl-set`
    await callApi(context, 'PATCH', path, { type: 'application/strategic-merge-patch+json', body }).catch(error => {
      throw error instanceof ApiStatusError
        ? new UsageError(`failed to patch env update to pod template: ${error.message}`, { cause: error })
        : error
    })
    print(`${getQualifiedKind(resource)}/${metadata.name} env updated`)
  }
}
