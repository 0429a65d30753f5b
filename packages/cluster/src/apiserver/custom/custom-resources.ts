import type { ResourceType } from '../registry/resource-type.ts'
/**
 * Custom resources. Each gets a watch cache on first use, whose name encodes everything that the cache needs to know
 * about the type.
 * Models staging/src/k8s.io/apiextensions-apiserver/pkg/{registry,apiserver}
 */
import type { RequestInfo } from '../request-info.ts'
import type { Unstructured } from '../status-errors.ts'
import type { TablePrinter } from '../tables/printers.ts'
import { createInvalidValueError } from '../field-error.ts'
import { decodeObject } from '../schema/decode.ts'
import { formatAge } from '../tables/duration.ts'
import { dnsSubdomain } from '../validation/names.ts'
import { pruneAndDefault, validateAgainstSchema } from './validate-custom-object.ts'

/** The CustomResourceDefinition resource itself. */
export const customResourceDefinitions: ResourceType = {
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
  getGenerationFields: ({ spec }) => spec,
  defaults({ spec }) {
    const { names = {} } = spec
    names.singular ??= String(names.kind).toLowerCase()
    names.listKind ??= `${names.kind}List`
    spec.conversion ??= { strategy: 'None' }
  },
  prepareForCreate(object) {
    const {
      metadata: { creationTimestamp: lastTransitionTime },
      spec: { names, versions = [] },
    } = object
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
      storedVersions: versions.filter((each: Unstructured) => each.storage).map((each: Unstructured) => each.name),
    }
  },
  prepareForUpdate(object, old) {
    object.status = old.status
  },
  validate: ({ metadata, spec }) =>
    metadata.name === `${spec.names?.plural}.${spec.group}`
      ? []
      : [createInvalidValueError('metadata.name', metadata.name, 'must be spec.names.plural+"."+spec.group')],
}

/** Returns a name like `example.org/v1/trains/Train/true`. The last segment is whether the type is namespaced. */
function getCustomStoreName({ spec: { group, names, scope } }: Unstructured, version: string) {
  return [group, version, names.plural, names.kind, scope === 'Namespaced'].join('/')
}

/** Recovers the type from a cache name. Returns undefined if it isn't a custom resource's. */
export function parseCustomStoreName(store: string): ResourceType | undefined {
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
        read: input => ({ object: { kind, apiVersion: `${group}/${version}`, ...input }, unknown: [] }),
      }
}

const decodeMetadata = (input: Unstructured) => decodeObject({ metadata: input.metadata ?? {} }, 'ConfigMap', 'v1')

function createCustomType(definition: Unstructured, version: Unstructured): ResourceType {
  const {
    names: { shortNames, categories },
  } = definition.spec
  const schema: Unstructured = version.schema?.openAPIV3Schema ?? {}
  return {
    ...parseCustomStoreName(getCustomStoreName(definition, version.name))!,
    ...(shortNames && { shortNames }),
    ...(categories && { categories }),
    subresources: version.subresources?.status ? ['status'] : [],
    unconditionalUpdate: true,
    deleteCollection: true,
    getGenerationFields: ({ metadata: _metadata, status: _status, ...rest }) => rest,
    read(input, kind, apiVersion) {
      const { kind: _kind, apiVersion: _version, metadata: _metadata, ...rest } = input
      const {
        object: { metadata },
        unknown,
      } = decodeMetadata(input)
      return {
        object: { kind, apiVersion, metadata, ...(pruneAndDefault(rest, schema, unknown) as Unstructured) },
        unknown,
      }
    },
    validate: ({ kind: _kind, apiVersion: _version, metadata: _metadata, ...rest }) =>
      validateAgainstSchema(rest, schema),
    printer: createCustomPrinter(version),
  }
}

/** Evaluates a path such as `.spec.cars` or `.status.conditions[?(@.type=="Ready")].status`. */
function evaluateJsonPath(object: Unstructured, path: string): unknown {
  const steps = [...path.matchAll(/\.?([\w-]+)|\[(\d+)\]|\[\?\(@\.([\w-]+)\s*==\s*["']([^"']*)["']\)\]/g)]
  return steps.reduce<any>(
    (value, [, name, index, key, expected]) =>
      key ? value?.find?.((each: Unstructured) => each[key] === expected) : value?.[name ?? index!],
    object,
  )
}

export function createCustomPrinter({
  additionalPrinterColumns: columns = [{ name: 'Age', type: 'date', jsonPath: '.metadata.creationTimestamp' }],
}: Unstructured): TablePrinter {
  return {
    columns: ['Name', ...columns.map(({ name, priority }: Unstructured) => `${priority ? '+' : ''}${name}`)],
    cells: (object, now) => [
      object.metadata.name,
      ...columns.map(({ type, jsonPath }: Unstructured) => {
        const value = evaluateJsonPath(object, jsonPath)
        if (type === 'date') return formatAge(value as string, now)
        if (value === undefined) return ''
        return typeof value === 'object' ? JSON.stringify(value) : value
      }),
    ],
  }
}

/** Returns one type per served version of each definition. */
export function getCustomTypes(all: readonly Unstructured[]): ResourceType[] {
  return all.flatMap(definition =>
    definition.spec.versions
      .filter((version: Unstructured) => version.served)
      .map((version: Unstructured) => createCustomType(definition, version)),
  )
}

export function findCustomType(
  { group, version, resource }: RequestInfo,
  all: readonly Unstructured[],
): ResourceType | undefined {
  return getCustomTypes(all.filter(({ spec }) => spec.group === group && spec.names.plural === resource)).find(
    type => type.version === version,
  )
}

/** Returns a custom type's OpenAPI schema. */
export function findCustomSchema(
  { group, version, resource }: Pick<ResourceType, 'group' | 'version' | 'resource'>,
  all: readonly Unstructured[],
): Unstructured {
  const definition = all.find(({ spec }) => spec.group === group && spec.names.plural === resource)
  return (
    definition?.spec.versions.find(({ name }: Unstructured) => name === version)?.schema?.openAPIV3Schema ?? {
      type: 'object',
    }
  )
}
