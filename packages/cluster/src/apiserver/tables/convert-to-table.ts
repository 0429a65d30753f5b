/**
 * Converts responses to a Table or to PartialObjectMetadata.
 * Models staging/src/k8s.io/apiserver/pkg/endpoints/handlers/response.go and pkg/printers/tablegenerator.go
 */
import type { Condition, ObjectMeta } from '../../objects.ts'
import type { Unstructured } from '../status-errors.ts'
import type { TablePrinter } from './printers.ts'
import { printers } from './printers.ts'

/** A requested format: a Table, whose rows include metadata, the object or nothing; or metadata only. */
export type ResponseFormat =
  | { as: 'Table'; version: string; include: 'Metadata' | 'Object' | 'None' }
  | { as: 'PartialObjectMetadata'; version: string }

const finished: Record<string, Condition> = {
  Succeeded: { type: 'Completed', status: 'True', reason: 'Succeeded', message: 'The pod has completed successfully.' },
  Failed: { type: 'Completed', status: 'True', reason: 'Failed', message: 'The pod failed.' },
}

const fallback: TablePrinter = {
  columns: ['Name', 'Created At'],
  cells: ({ metadata }) => [metadata.name, metadata.creationTimestamp ?? '<unknown>'],
}

function toColumnDefinition(column: string) {
  const name = column.replace('+', '')
  return {
    name,
    type: 'string',
    format: name === 'Name' ? 'name' : '',
    description: '',
    priority: Number(column.startsWith('+')),
  }
}

function toPartialMetadata({ metadata }: Unstructured, version: string): Unstructured {
  return { kind: 'PartialObjectMetadata', apiVersion: `meta.k8s.io/${version}`, metadata }
}

/** Builds a Table with the list's `metadata`. `headers` is false for later watch events, which omit the columns. */
function buildTable(
  resource: string,
  objects: readonly Unstructured[],
  metadata: ObjectMeta,
  now: number,
  { version, include }: ResponseFormat & { as: 'Table' },
  headers = true,
  printer = printers[resource] ?? fallback,
): Unstructured {
  const { columns, cells } = printer
  const rows = objects.map(object => {
    const condition = resource === 'pods' && finished[object.status.phase]
    return {
      cells: cells(object, now),
      ...(condition && { conditions: [condition] }),
      object: include === 'None' ? null : include === 'Object' ? object : toPartialMetadata(object, version),
    }
  })
  return {
    kind: 'Table',
    apiVersion: `meta.k8s.io/${version}`,
    metadata,
    columnDefinitions: headers ? columns.map(toColumnDefinition) : null,
    rows,
  }
}

/** Converts a response body to the requested format. A Status is returned unchanged. */
export function convertResponse(
  body: Unstructured,
  resource: string,
  format: ResponseFormat,
  now: number,
  printer?: TablePrinter,
): Unstructured {
  if (body.kind === 'Status') return body
  const { items, metadata, kind, apiVersion } = body
  // List items omit kind and apiVersion, but rows include them.
  const objects: Unstructured[] = items
    ? items.map((item: Unstructured) => ({ kind: kind.replace(/List$/, ''), apiVersion, ...item }))
    : [body]
  if (format.as === 'Table') {
    return buildTable(
      resource,
      objects,
      items ? metadata : { resourceVersion: metadata.resourceVersion },
      now,
      format,
      true,
      printer,
    )
  }
  if (!items) return toPartialMetadata(body, format.version)
  return {
    kind: 'PartialObjectMetadataList',
    apiVersion: `meta.k8s.io/${format.version}`,
    metadata,
    items: objects.map(object => toPartialMetadata(object, format.version)),
  }
}

/** Converts a watch event's object. Only the first Table includes the columns. */
export function convertWatchObject(
  object: Unstructured,
  type: string,
  resource: string,
  format: ResponseFormat,
  now: number,
  first: boolean,
): Unstructured {
  if (type === 'ERROR' || (type === 'BOOKMARK' && format.as !== 'Table'))
    return type === 'ERROR' ? object : toPartialMetadata(object, format.version)
  if (format.as === 'PartialObjectMetadata') return toPartialMetadata(object, format.version)
  return buildTable(
    resource,
    type === 'BOOKMARK' ? [] : [object],
    { resourceVersion: object.metadata.resourceVersion },
    now,
    format,
    first,
  )
}
