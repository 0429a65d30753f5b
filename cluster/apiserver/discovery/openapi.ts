/**
 * The schemas of the API, a document a group and version, as `kubectl apply` and `kubectl explain` read them.
 *
 * Models staging/src/k8s.io/kube-openapi/pkg/handler3
 */
import type { Field, FieldType, Struct } from '../schema/language.ts'
import type { ApiResponse, Doc } from '../status.ts'
import type { Catalogue, ToldKind } from './kinds.ts'
import { schemaNamed } from '../custom/kinds.ts'
import { structNamed } from '../schema/structs.ts'
import { catalogue } from './kinds.ts'
import { version } from './version.ts'

const formats: Record<string, Doc> = {
  int32: { type: 'integer', format: 'int32' },
  int64: { type: 'integer', format: 'int64' },
  bool: { type: 'boolean' },
  Time: { type: 'string', format: 'date-time' },
  MicroTime: { type: 'string', format: 'date-time' },
  bytes: { type: 'string', format: 'byte' },
  raw: { type: 'object' },
}

/** Scalars that have a schema of their own, by which clients name them. */
const namedFormats: Record<string, Doc> = {
  IntOrString: { format: 'int-or-string', oneOf: [{ type: 'integer' }, { type: 'string' }] },
  Quantity: { oneOf: [{ type: 'string' }, { type: 'number' }] },
}

const reference = (struct: string) => `#/components/schemas/${struct}`

/** The schema of a value; the structs that it names are added to `named`. */
function schemaOf(type: FieldType, named: Set<string>): Doc {
  if (type.is === 'scalar' && !namedFormats[type.of])
    return formats[type.of] ?? { type: 'string' }
  if (type.is === 'list')
    return { type: 'array', items: schemaOf(type.of, named) }
  if (type.is === 'map')
    return { type: 'object', additionalProperties: schemaOf(type.of, named) }
  named.add(type.of)
  return { allOf: [{ $ref: reference(type.of) }] }
}

function isRequired({ always, pointer, type }: Field) {
  return always && !pointer && !(type.is === 'scalar' && ['Time', 'MicroTime'].includes(type.of))
}

function structSchema({ fields }: Struct, named: Set<string>): Doc {
  const required = fields.filter(isRequired).map(field => field.name)
  return {
    type: 'object',
    properties: Object.fromEntries(fields.map(field => [field.name, schemaOf(field.type, named)])),
    ...(required.length && { required }),
  }
}

/** The struct of a kind, if the model has one. */
function structOf({ group, kind }: ToldKind): Struct | undefined {
  try {
    return structNamed(group === 'events.k8s.io' ? `events.${kind}` : kind)
  }
  catch {
    return undefined
  }
}

const kindMark = 'x-kubernetes-group-version-kind'

function documentOf(group: string, groupVersion: string, { kinds }: Catalogue, definitions: readonly Doc[]): Doc {
  const paths: Doc = {}
  const schemas: Doc = {}
  const named = new Set<string>()
  for (const told of kinds.filter(each => each.group === group && each.version === groupVersion)) {
    const { kind, resource, namespaced } = told
    const mark = { group, version: groupVersion, kind }
    const collection
      = `/${group ? `apis/${group}` : 'api'}/${groupVersion}/${namespaced ? 'namespaces/{namespace}/' : ''}`
        + `${resource}`
    const parameters = [{ name: 'fieldValidation', in: 'query', schema: { type: 'string' } }]
    paths[collection] = { get: { [kindMark]: mark }, post: { parameters, [kindMark]: mark } }
    paths[`${collection}/{name}`] = {
      get: { [kindMark]: mark },
      put: { parameters, [kindMark]: mark },
      patch: { parameters, [kindMark]: mark },
    }
    // kubectl sends what has a path; the answer says that the kind isn't modelled.
    const struct = structOf(told)
    if (definitions.some(({ spec }) => spec.group === group)) {
      const { properties, ...schema } = schemaNamed(told, definitions)
      schemas[kind] = {
        type: 'object',
        ...schema,
        properties: {
          apiVersion: { type: 'string' },
          kind: { type: 'string' },
          metadata: { type: 'object' },
          ...properties,
        },
        [kindMark]: [mark],
      }
      continue
    }
    if (!struct)
      continue
    const { properties, ...schema } = structSchema(struct, named)
    schemas[kind] = {
      ...schema,
      properties: { apiVersion: { type: 'string' }, kind: { type: 'string' }, ...properties },
      [kindMark]: [mark],
    }
  }
  // The set grows while its structs are read.
  for (const name of named)
    schemas[name] ??= namedFormats[name] ?? structSchema(structNamed(name), named)
  return {
    openapi: '3.0.0',
    info: { title: 'Kubernetes', version: version.gitVersion },
    paths,
    components: { schemas },
  }
}

/** Raised whenever the documents change: clients keep them for ever by their address. */
const edition = 3

/** GET /openapi/v3 and what it leads to; undefined: there is nothing. */
export function openApi(path: string, definitions: readonly Doc[] = []): ApiResponse | undefined {
  const all = catalogue(definitions)
  const { groups } = all
  const versions: [path: string, group: string, version: string][] = [
    ['api/v1', '', 'v1'],
    ...groups.flatMap(([group, ...all]) =>
      all.map((each): [string, string, string] => [`apis/${group}/${each}`, group, each])),
  ]
  // What somebody has defined may change: its address then does too.
  const definedIn = (each: string) =>
    definitions
      .filter(({ spec }) => each.startsWith(`apis/${spec.group}/`))
      .map(({ metadata }) => `-${metadata.resourceVersion}`)
      .join('')
  const rest = path.slice('/openapi/v3'.length).replace(/^\/|\/$/g, '')
  if (!rest) {
    return {
      status: 200,
      body: {
        paths: Object.fromEntries(
          versions.map(([each]) => [
            each,
            { serverRelativeURL: `/openapi/v3/${each}?hash=${version.gitCommit}-${edition}${definedIn(each)}` },
          ]),
        ),
      },
    }
  }
  const found = versions.find(([each]) => each === rest)
  // The address changes with the release, so the document may be kept.
  return (
    found && {
      status: 200,
      body: documentOf(found[1], found[2], all, definitions),
      headers: { 'cache-control': 'public, immutable', 'expires': 'Fri, 31 Dec 9999 23:59:59 GMT' },
    }
  )
}
