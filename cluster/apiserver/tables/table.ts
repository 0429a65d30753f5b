/**
 * Answers as kubectl wants them: a Table of the columns that it prints, or the metadata alone.
 *
 * Models staging/src/k8s.io/apiserver/pkg/endpoints/handlers/response.go and pkg/printers/tablegenerator.go
 */
import type { Doc } from '../status.ts'
import type { Printer } from './kinds.ts'
import { printers } from './kinds.ts'

/**
 * How a client wants objects: as they are, as a Table (with each row's metadata, object or nothing), or their metadata.
 */
export type Form
  = | { as: 'Table', version: string, include: 'Metadata' | 'Object' | 'None' }
    | { as: 'PartialObjectMetadata', version: string }

const finished: Record<string, Doc> = {
  Succeeded: { type: 'Completed', status: 'True', reason: 'Succeeded', message: 'The pod has completed successfully.' },
  Failed: { type: 'Completed', status: 'True', reason: 'Failed', message: 'The pod failed.' },
}

const fallback = {
  columns: ['Name', 'Created At'],
  cells: ({ metadata }: Doc) => [metadata.name, metadata.creationTimestamp ?? '<unknown>'],
}

function definition(column: string): Doc {
  const name = column.replace('+', '')
  return {
    name,
    type: 'string',
    format: name === 'Name' ? 'name' : '',
    description: '',
    priority: Number(column.startsWith('+')),
  }
}

function partial({ metadata }: Doc, version: string): Doc {
  return { kind: 'PartialObjectMetadata', apiVersion: `meta.k8s.io/${version}`, metadata }
}

/**
 * A table of objects of one resource. `metadata` is that of their list; `headers` false:
 * a later event of a watch, without columns.
 */
function tableOf(
  resource: string,
  objects: readonly Doc[],
  metadata: Doc,
  now: number,
  { version, include }: Form & { as: 'Table' },
  headers = true,
  printer = printers[resource] ?? fallback,
): Doc {
  const { columns, cells } = printer
  const rows = objects.map((object) => {
    const condition = resource === 'pods' && finished[object.status.phase]
    return {
      cells: cells(object, now),
      ...(condition && { conditions: [condition] }),
      object: include === 'None' ? null : include === 'Object' ? object : partial(object, version),
    }
  })
  return {
    kind: 'Table',
    apiVersion: `meta.k8s.io/${version}`,
    metadata,
    columnDefinitions: headers ? columns.map(definition) : null,
    rows,
  }
}

/** A body of the API in the form that was asked for; a Status stays one. */
export function inForm(body: Doc, resource: string, form: Form, now: number, printer?: Printer): Doc {
  if (body.kind === 'Status')
    return body
  const { items, metadata, kind, apiVersion } = body
  // Items don't repeat what the list's kind says; a row does.
  const objects: Doc[] = items
    ? items.map((item: Doc) => ({ kind: kind.replace(/List$/, ''), apiVersion, ...item }))
    : [body]
  if (form.as === 'Table') {
    return tableOf(
      resource,
      objects,
      items ? metadata : { resourceVersion: metadata.resourceVersion },
      now,
      form,
      true,
      printer,
    )
  }
  if (!items)
    return partial(body, form.version)
  return {
    kind: 'PartialObjectMetadataList',
    apiVersion: `meta.k8s.io/${form.version}`,
    metadata,
    items: objects.map(object => partial(object, form.version)),
  }
}

/** An event of a watch in that form: the first one of a Table tells the columns. */
export function eventInForm(object: Doc, type: string, resource: string, form: Form, now: number, first: boolean): Doc {
  if (type === 'ERROR' || (type === 'BOOKMARK' && form.as !== 'Table'))
    return type === 'ERROR' ? object : partial(object, form.version)
  if (form.as === 'PartialObjectMetadata')
    return partial(object, form.version)
  return tableOf(
    resource,
    type === 'BOOKMARK' ? [] : [object],
    { resourceVersion: object.metadata.resourceVersion },
    now,
    form,
    first,
  )
}
