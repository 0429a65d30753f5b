import type { ResourceType } from '../registry/resource-type.ts'
/**
 * Kinds that somebody has defined. Their objects have a watch cache of their own from the first time that somebody asks
 * for them; its name says all that the cache must know of them.
 *
 * Models staging/src/k8s.io/apiextensions-apiserver/pkg/{registry,apiserver}
 */
import type { RequestInfo } from '../requests.ts'
import type { Doc } from '../status.ts'
import type { Printer } from '../tables/kinds.ts'
import { invalidValue } from '../field-error.ts'
import { decode } from '../schema/decode.ts'
import { since } from '../tables/duration.ts'
import { dnsSubdomain } from '../validation/names.ts'
import { pruned, schemaErrors } from './schema.ts'

/** The kind of the definitions themselves. */
export const definitions: ResourceType = {
  group: 'apiextensions.k8s.io',
  version: 'v1',
  resource: 'customresourcedefinitions',
  kind: 'CustomResourceDefinition',
  namespaced: false,
  store: 'customresourcedefinitions',
  shortNames: ['crd', 'crds'],
  prefix: '/registry/apiextensions.k8s.io/customresourcedefinitions/',
  nameRule: dnsSubdomain,
  subresources: ['status'],
  unconditionalUpdate: true,
  deleteCollection: true,
  generationOf: ({ spec }) => spec,
  defaults({ spec }) {
    const { names = {} } = spec
    names.singular ??= String(names.kind).toLowerCase()
    names.listKind ??= `${names.kind}List`
    spec.conversion ??= { strategy: 'None' }
  },
  prepareForCreate(object) {
    const { metadata: { creationTimestamp: lastTransitionTime }, spec: { names, versions = [] } } = object
    object.status = {
      conditions: [
        {
          type: 'NamesAccepted',
          status: 'True',
          lastTransitionTime,
          reason: 'NoConflicts',
          message: 'no conflicts found',
        },
        {
          type: 'Established',
          status: 'True',
          lastTransitionTime,
          reason: 'InitialNamesAccepted',
          message: 'the initial names have been accepted',
        },
      ],
      acceptedNames: names,
      storedVersions: versions.filter((each: Doc) => each.storage).map((each: Doc) => each.name),
    }
  },
  prepareForUpdate(object, old) {
    object.status = old.status
  },
  validate: ({ metadata, spec }) =>
    metadata.name === `${spec.names?.plural}.${spec.group}`
      ? []
      : [invalidValue('metadata.name', metadata.name, 'must be spec.names.plural+"."+spec.group')],
}

/** `example.org/v1/trains/Train/true`: the last part says whether its objects lie in namespaces. */
function storeOf({ spec: { group, names, scope } }: Doc, version: string) {
  return [group, version, names.plural, names.kind, scope === 'Namespaced'].join('/')
}

/** What a cache's name says of its objects; undefined where it is none of these. */
export function storedKind(store: string): ResourceType | undefined {
  const [group = '', version = '', resource = '', kind = '', namespaced] = store.split('/')
  return namespaced === undefined
    ? undefined
    : {
        group,
        version,
        resource,
        kind,
        store,
        namespaced: namespaced === 'true',
        prefix: `/registry/${group}/${resource}/`,
        nameRule: dnsSubdomain,
        subresources: [],
        read: given => ({ object: { kind, apiVersion: `${group}/${version}`, ...given }, unknown: [] }),
      }
}

const ownMetadata = (given: Doc) => decode({ metadata: given.metadata ?? {} }, 'ConfigMap', 'v1')

function typeOf(definition: Doc, version: Doc): ResourceType {
  const { names: { shortNames, categories } } = definition.spec
  const schema: Doc = version.schema?.openAPIV3Schema ?? {}
  return {
    ...storedKind(storeOf(definition, version.name))!,
    ...(shortNames && { shortNames }),
    ...(categories && { categories }),
    subresources: version.subresources?.status ? ['status'] : [],
    unconditionalUpdate: true,
    deleteCollection: true,
    generationOf: ({ metadata: _metadata, status: _status, ...rest }) => rest,
    read(given, kind, apiVersion) {
      const { kind: _kind, apiVersion: _version, metadata: _metadata, ...rest } = given
      const { object: { metadata }, unknown } = ownMetadata(given)
      return { object: { kind, apiVersion, metadata, ...pruned(rest, schema, unknown) as Doc }, unknown }
    },
    validate: ({ kind: _kind, apiVersion: _version, metadata: _metadata, ...rest }) => schemaErrors(rest, schema),
    printer: printerOf(version),
  }
}

/** A value at `.spec.cars` or `.status.conditions[?(@.type=="Ready")].status`. */
function valueAt(object: Doc, path: string): unknown {
  const steps = [...path.matchAll(/\.?([\w-]+)|\[(\d+)\]|\[\?\(@\.([\w-]+)\s*==\s*["']([^"']*)["']\)\]/g)]
  return steps.reduce<any>(
    (value, [, name, index, key, wanted]) =>
      key ? value?.find?.((each: Doc) => each[key] === wanted) : value?.[name ?? index!],
    object,
  )
}

function printerOf({
  additionalPrinterColumns: columns = [{ name: 'Age', type: 'date', jsonPath: '.metadata.creationTimestamp' }],
}: Doc): Printer {
  return {
    columns: ['Name', ...columns.map(({ name, priority }: Doc) => `${priority ? '+' : ''}${name}`)],
    cells: (object, now) => [object.metadata.name, ...columns.map(({ type, jsonPath }: Doc) => {
      const value = valueAt(object, jsonPath)
      return type === 'date'
        ? since(value as string, now)
        : value === undefined
          ? ''
          : typeof value === 'object'
            ? JSON.stringify(value)
            : value
    })],
  }
}

/** All types that definitions make, each served version its own. */
export function customTypes(all: readonly Doc[]): ResourceType[] {
  return all.flatMap(definition =>
    definition.spec.versions
      .filter((version: Doc) => version.served)
      .map((version: Doc) => typeOf(definition, version)))
}

export function customType({ group, version, resource }: RequestInfo, all: readonly Doc[]): ResourceType | undefined {
  return customTypes(all.filter(({ spec }) => spec.group === group && spec.names.plural === resource)).find(
    type => type.version === version,
  )
}

/** The schema of a type in the definitions, as clients read it. */
export function schemaNamed(
  { group, version, resource }: Pick<ResourceType, 'group' | 'version' | 'resource'>,
  all: readonly Doc[],
): Doc {
  const definition = all.find(({ spec }) => spec.group === group && spec.names.plural === resource)
  return (
    definition?.spec.versions.find(({ name }: Doc) => name === version)?.schema?.openAPIV3Schema ?? { type: 'object' }
  )
}
