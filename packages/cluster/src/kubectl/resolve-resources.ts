/**
 * API discovery, and resolution of resource arguments such as `po`, `deploy/web`, `deployments.apps` and `all`.
 * Models staging/src/k8s.io/cli-runtime/pkg/resource/builder.go and client-go/restmapper/shortcut.go
 */
import type { Unstructured } from '../apiserver/status-errors.ts'
import type { KubectlApi } from './api.ts'
import type { CommandContext } from './command-context.ts'
import { unmodelledKinds } from '../apiserver/registry/unserved-kinds.ts'
import { callApi, formatQuery } from './command-context.ts'
import { isNotFound, NotModelledError, UsageError } from './errors.ts'

export interface DiscoveredResource {
  group: string
  version: string
  /** In the plural: `deployments`. */
  resource: string
  singular: string
  kind: string
  namespaced: boolean
  shortNames: readonly string[]
  categories: readonly string[]
}

const accept = 'application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList'
const discoveryCache = new WeakMap<KubectlApi, Promise<DiscoveredResource[]>>()

function parseDiscovery({ items }: Unstructured): DiscoveredResource[] {
  return items.flatMap(({ metadata, versions }: Unstructured) =>
    versions.slice(0, 1).flatMap(({ version, resources }: Unstructured) =>
      resources
        .filter((each: Unstructured) => each.verbs.includes('get'))
        .map((each: Unstructured): DiscoveredResource => ({
          group: metadata.name ?? '',
          version,
          resource: each.resource,
          singular: each.singularResource,
          kind: each.responseKind.kind,
          namespaced: each.scope === 'Namespaced',
          shortNames: each.shortNames ?? [],
          categories: each.categories ?? [],
        })),
    ),
  )
}

/** Returns all resource types, starting with the core group. Cached per API. */
export function discoverResources(context: CommandContext): Promise<DiscoveredResource[]> {
  let all = discoveryCache.get(context.api)
  if (!all) {
    all = Promise.all(['/api', '/apis'].map(path => callApi(context, 'GET', path, { accept }))).then(groups =>
      groups.flatMap(parseDiscovery),
    )
    all.catch(() => discoveryCache.delete(context.api))
    discoveryCache.set(context.api, all)
  }
  return all
}

/** Formats a kind as in messages: `deployment.apps`, or `pod` in the core group. */
export const getQualifiedKind = ({ kind, group }: DiscoveredResource) => `${kind.toLowerCase()}${group && `.${group}`}`
/** `deployments.apps` */
export const getQualifiedResource = ({ resource, group }: DiscoveredResource) => `${resource}${group && `.${group}`}`

/** The path of a resource, or of one object. */
export function buildApiPath(
  { group, version, resource, namespaced }: DiscoveredResource,
  namespace = '',
  name = '',
  subresource = '',
): string {
  const root = group ? `/apis/${group}/${version}` : `/api/${version}`
  return [root, ...(namespaced && namespace ? ['namespaces', namespace] : []), resource, name, subresource]
    .filter(Boolean)
    .join('/')
}

/** Resolves a plural, singular, kind or short name. @throws {UsageError} */
export async function resolveResource(context: CommandContext, word: string): Promise<DiscoveredResource> {
  const [name = '', ...rest] = word.toLowerCase().split('.')
  const group = rest.join('.')
  const all = await discoverResources(context)
  const candidates = all.filter(
    each =>
      !group ||
      each.group === group ||
      `${each.version}.${each.group}` === group ||
      (!each.group && each.version === group),
  )
  const found =
    candidates.find(({ resource, singular, kind }) => [resource, singular, kind.toLowerCase()].includes(name)) ??
    candidates.find(({ shortNames }) => shortNames.includes(name))
  if (!found) throw new UsageError(`the server doesn't have a resource type ${JSON.stringify(word)}`)
  return found
}

/** Resolves an object's apiVersion and kind. @throws {UsageError} */
export async function resolveObjectResource(
  context: CommandContext,
  { apiVersion, kind, metadata }: Unstructured,
  source: string,
): Promise<DiscoveredResource> {
  const all = await discoverResources(context)
  const found = all.find(
    each => each.kind === kind && [each.group, each.version].filter(Boolean).join('/') === apiVersion,
  )
  if (!found && unmodelledKinds.some(each => each.kind === kind && `${each.group}/${each.version}` === apiVersion)) {
    const other = all.find(each => each.kind === kind)
    throw new NotModelledError(`${kind} in ${apiVersion}${other ? `. Use ${other.group}/${other.version}` : ''}`)
  }
  if (!found) {
    throw new UsageError(
      `resource mapping not found for name: ${JSON.stringify(metadata?.name ?? '')} namespace: ` +
        `${JSON.stringify(metadata?.namespace ?? '')} from ${JSON.stringify(source)}: no matches for kind ` +
        `${JSON.stringify(kind)} in version ${JSON.stringify(apiVersion)}\nensure CRDs are installed first`,
    )
  }
  return found
}

/** All objects of a resource type, or one object by name. */
export interface CommandTarget {
  resource: DiscoveredResource
  name?: string
  namespace?: string
}

/** Resolves a comma-separated list, expanding categories such as `all`. */
async function resolveResourceList(context: CommandContext, words: string): Promise<DiscoveredResource[]> {
  const found: DiscoveredResource[] = []
  for (const word of words.split(',').filter(Boolean)) {
    const members = (await discoverResources(context)).filter(({ categories }) => categories.includes(word))
    found.push(...(members.length ? members : [await resolveResource(context, word)]))
  }
  return found
}

export interface TargetObject<T = Unstructured> {
  resource: DiscoveredResource
  object: T
}

const MISSING_RESOURCES = `You must provide one or more resources by argument or filename.
Example resource specifications include:
   '-f rsrc.yaml'
   '--filename=rsrc.json'
   '<resource> <name>'
   '<resource>'`

/** Parses arguments such as `pods`, `pods,svc`, `pod a b` and `pod/a svc/b`. @throws {UsageError} */
export async function resolveTargets(context: CommandContext, args = context.args): Promise<CommandTarget[]> {
  const [types = '', ...names] = args
  if (!args.length) throw new UsageError(MISSING_RESOURCES)
  const hasSelector = Boolean(context.flags.getString('selector') || context.flags.getString('field-selector'))
  if (args.some(arg => arg.includes('/'))) {
    if (hasSelector)
      throw new UsageError('selectors and the all flag cannot be used when passing resource/name arguments')
    const targets: CommandTarget[] = []
    for (const arg of args) {
      const [type, name, ...more] = arg.split('/')
      if (!arg.includes('/')) {
        throw new UsageError(
          'there is no need to specify a resource type as a separate ' +
            'argument when passing arguments in resource/name form (e.g. ' +
            `'kubectl get resource/<resource_name>' instead of 'kubectl get resource resource/<resource_name>'`,
        )
      }
      if (!type || !name || more.length)
        throw new UsageError(`arguments in resource/name form must have a single resource and name`)
      targets.push({ resource: await resolveResource(context, type), name })
    }
    return targets
  }
  const resources = await resolveResourceList(context, types)
  if (names.length && hasSelector) throw new UsageError('name cannot be provided when a selector is specified')
  return names.length
    ? resources.flatMap(resource => names.map(name => ({ resource, name })))
    : resources.map(resource => ({ resource }))
}

/** @throws {UsageError} if `--all-namespaces` is combined with a name */
export function rejectNamesAcrossNamespaces({ flags }: CommandContext, targets: readonly CommandTarget[]): void {
  if (flags.getBoolean('all-namespaces') && targets.some(({ name, resource }) => name && resource.namespaced))
    throw new UsageError('a resource cannot be retrieved by name across all namespaces')
}

/** Fetches an object such as `configmap/settings`, whatever the command's selectors are. */
export async function fetchObject(context: CommandContext, reference: string): Promise<Unstructured> {
  const [type = '', name] = reference.split('/')
  const resource = await resolveResource(context, type)
  if (!name) throw new UsageError('resource(s) were provided, but no name was specified')
  return callApi(context, 'GET', buildApiPath(resource, context.namespace, name))
}

interface FetchOptions {
  /** Reports a missing object when the command ends, and returns the others. */
  continueOnError?: boolean
  /** A type without a name selects all its objects, even without `--all`. */
  selectsAll?: boolean
}

/** Fetches the objects selected by the arguments, `-l` or `--all`. @throws {ApiStatusError | UsageError} */
export async function fetchTargetObjects<T = Unstructured>(
  context: CommandContext,
  args = context.args,
  { continueOnError, selectsAll }: FetchOptions = {},
): Promise<TargetObject<T>[]> {
  const { flags, namespace } = context
  const labelSelector = flags.getString('selector')
  const fieldSelector = flags.getString('field-selector')
  const found: TargetObject<T>[] = []
  const targets = await resolveTargets(context, args)
  rejectNamesAcrossNamespaces(context, targets)
  for (const { resource, name } of targets) {
    if (name !== undefined) {
      try {
        found.push({ resource, object: await callApi<T>(context, 'GET', buildApiPath(resource, namespace, name)) })
      } catch (error) {
        if (!continueOnError || !isNotFound(error)) throw error
        context.errors.push(error)
      }
      continue
    }
    if (labelSelector === undefined && fieldSelector === undefined && !selectsAll && !flags.getBoolean('all'))
      throw new UsageError('resource(s) were provided, but no name was specified')
    const list = await callApi(
      context,
      'GET',
      `${buildApiPath(resource, flags.getBoolean('all-namespaces') ? '' : namespace)}` +
        `${formatQuery({ labelSelector, fieldSelector })}`,
    )
    found.push(
      ...list.items.map((object: Unstructured) => ({
        resource,
        object: { apiVersion: list.apiVersion, kind: resource.kind, ...object },
      })),
    )
  }
  return found
}
