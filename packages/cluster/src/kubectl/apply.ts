/**
 * `kubectl apply` and `kubectl create -f`
 *
 * Models staging/src/k8s.io/kubectl/pkg/cmd/apply/{apply,patcher}.go
 */
import type { Unstructured } from '../apiserver/status-errors.ts'
import type { CommandContext } from './command-context.ts'
import type { ManifestObject } from './read-input-manifests.ts'
import { callApi } from './command-context.ts'
import { ApiStatusError, ArgumentError, isNotFound, NotModelledError, UsageError } from './errors.ts'
import { dryRunFlag, getDryRun, getDryRunQuery, getOutputFormat, printResult } from './output.ts'
import { toGoJson } from './printers.ts'
import { readInputManifests } from './read-input-manifests.ts'
import { buildApiPath, getQualifiedKind } from './resolve-resources.ts'
import { createThreeWayPatch, getPatchType } from './three-way-patch.ts'

export const applyFlags = `filename/f= validate==strict output/o= ${dryRunFlag}`

/** Stores the previous manifest, so that the next apply can remove the fields that it drops. */
export const LAST_APPLIED_ANNOTATION = 'kubectl.kubernetes.io/last-applied-configuration'

export function addLastAppliedAnnotation(object: Unstructured): Unstructured {
  const { [LAST_APPLIED_ANNOTATION]: _, ...annotations } = object.metadata?.annotations ?? {}
  const plain = { ...object, metadata: { ...object.metadata, annotations } }
  return {
    ...plain,
    metadata: { ...plain.metadata, annotations: { ...annotations, [LAST_APPLIED_ANNOTATION]: `${toGoJson(plain)}\n` } },
  }
}

function getWriteQuery(context: CommandContext): string {
  const levels: Record<string, string> = { false: 'Ignore', ignore: 'Ignore', warn: 'Warn' }
  return `fieldValidation=${levels[context.flags.getString('validate') ?? ''] ?? 'Strict'}${getDryRunQuery(context)}`
}

/** kubectl drops the version before it creates an object, so the output of `get -o yaml` can be created again. */
export function omitResourceVersion(object: Unstructured): Unstructured {
  const { resourceVersion: _, ...metadata } = object.metadata ?? {}
  return { ...object, metadata }
}

/** What happened to an object, such as `created`, and its resulting state. */
interface ManifestResult {
  operation: string
  object: Unstructured
}

async function applyManifest(
  context: CommandContext,
  { resource, object, source }: ManifestObject,
): Promise<ManifestResult> {
  const { name, namespace } = object.metadata
  const path = buildApiPath(resource, namespace, name)
  const modified = addLastAppliedAnnotation(object)
  let current: Unstructured
  try {
    current = await callApi(context, 'GET', path, {
      what:
        'error when retrieving current configuration of:\n' +
        `Resource: "${resource.group && `${resource.group}/`}${resource.version}, Resource=${resource.resource}"`,
    })
  } catch (error) {
    if (!isNotFound(error)) throw error
    if (getDryRun(context) === 'client') return { operation: 'created', object: modified }
    const created = await callApi(
      context,
      'POST',
      `${buildApiPath(resource, namespace)}?fieldManager=kubectl-client-side-apply&${getWriteQuery(context)}`,
      {
        body: omitResourceVersion(modified),
        what: `error when creating ${JSON.stringify(source)}`,
      },
    )
    return { operation: 'created', object: created }
  }
  const last = current.metadata.annotations?.[LAST_APPLIED_ANNOTATION]
  if (!last) {
    context.warn(
      `Warning: resource ${resource.resource}/${name} is missing the ${LAST_APPLIED_ANNOTATION} annotation which is ` +
        'required by kubectl apply. kubectl apply should only be used on resources created declaratively by either ' +
        'kubectl create --save-config or kubectl apply. The missing annotation will be patched automatically.',
    )
  }
  if (getDryRun(context) === 'client') return { operation: 'configured', object: current }
  const patch = createThreeWayPatch(last ? JSON.parse(last) : {}, modified, current, resource)
  if (!Object.keys(patch).length) return { operation: 'unchanged', object: current }
  const patched = await callApi(
    context,
    'PATCH',
    `${path}?fieldManager=kubectl-client-side-apply&${getWriteQuery(context)}`,
    {
      type: getPatchType(resource),
      body: patch,
      what:
        `error when applying patch:\n${toGoJson(patch)}\nto:\n` +
        `Resource: "${resource.group && `${resource.group}/`}${resource.version}, Resource=${resource.resource}", ` +
        `GroupVersionKind: "${resource.group && `${resource.group}/`}${resource.version}, Kind=${resource.kind}"\n` +
        `Name: ${JSON.stringify(name)}, Namespace: ${JSON.stringify(namespace ?? '')}\n` +
        `for: ${JSON.stringify(source)}: error when patching ${JSON.stringify(source)}`,
    },
  )
  return { operation: 'configured', object: patched }
}

/** Runs an action on each object of a manifest. An API error doesn't stop the other objects. */
export async function forEachManifest(
  context: CommandContext,
  action: (manifest: ManifestObject) => Promise<ManifestResult>,
): Promise<void> {
  const manifests = await readInputManifests(context)
  if (manifests.length > 1 && !['', 'name'].includes(getOutputFormat(context).format))
    throw new NotModelledError('-o with several objects')
  for (const manifest of manifests) {
    try {
      const { operation, object } = await action(manifest)
      printResult(context, getQualifiedKind(manifest.resource), object, operation)
    } catch (error) {
      if (!(error instanceof ApiStatusError)) throw error
      context.errors.push(error)
    }
  }
}

/** Rejects arguments too, because `-f a.yaml b.yaml` would skip the second file. @throws {UsageError} */
export function requireManifestFlag({ args, flags }: CommandContext): void {
  if (args.length) throw new ArgumentError(`Unexpected args: [${args.join(' ')}]`)
  if (flags.getString('filename') === undefined) throw new UsageError('must specify one of -f and -k')
}

export async function runApply(context: CommandContext): Promise<void> {
  requireManifestFlag(context)
  await forEachManifest(context, manifest => applyManifest(context, manifest))
}

export async function createFromFile(context: CommandContext): Promise<void> {
  await forEachManifest(context, async ({ resource, object, source }) => {
    if (getDryRun(context) === 'client') return { operation: 'created', object }
    const created = await callApi(
      context,
      'POST',
      `${buildApiPath(resource, object.metadata.namespace)}?fieldManager=kubectl-create&${getWriteQuery(context)}`,
      {
        body: omitResourceVersion(object),
        what: `error when creating ${JSON.stringify(source)}`,
      },
    )
    return { operation: 'created', object: created }
  })
}
