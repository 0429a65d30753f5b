/**
 * `kubectl get`
 *
 * Models staging/src/k8s.io/kubectl/pkg/cmd/get/get.go
 */
import type { Unstructured } from '../apiserver/status-errors.ts'
import type { CommandContext } from './command-context.ts'
import type { CommandTarget, DiscoveredResource } from './resolve-resources.ts'
import type { TableOptions } from './table.ts'
import { compareQuantities, parseQuantity } from '../quantity.ts'
import { callApi, formatQuery } from './command-context.ts'
import { ApiStatusError, NotModelledError, UsageError } from './errors.ts'
import { runGetRaw } from './get-raw.ts'
import { findRelaxedJsonPath } from './jsonpath.ts'
import { getOutputFormat, printCustomColumns, printDocument, TABLE_FORMATS } from './output.ts'
import { omitManagedFields } from './printers.ts'
import { readInputManifests } from './read-input-manifests.ts'
import { buildApiPath, getQualifiedKind, rejectNamesAcrossNamespaces, resolveTargets } from './resolve-resources.ts'
import { alignTable, formatTableRows, tableAccept } from './table.ts'

export const getFlags =
  'filename/f= output/o= selector/l= field-selector= all-namespaces/A watch/w watch-only no-headers ' +
  'show-labels label-columns/L= show-kind ignore-not-found sort-by= show-managed-fields chunk-size= raw='

/** Page size for lists. */
const CHUNK_SIZE = 500

interface TargetResponse extends CommandTarget {
  body: Unstructured
}

function getRequestPath(
  { flags, namespace }: CommandContext,
  { resource, name, namespace: ownNamespace }: CommandTarget,
): { path: string; selectors: Record<string, string | undefined> } {
  const scope = flags.getBoolean('all-namespaces') ? '' : (ownNamespace ?? namespace)
  return {
    path: buildApiPath(resource, scope, name),
    selectors: name
      ? {}
      : { labelSelector: flags.getString('selector'), fieldSelector: flags.getString('field-selector') },
  }
}

/** Fetches one target, and joins the pages of a long list. @throws {ApiStatusError} */
async function fetchTarget(context: CommandContext, target: CommandTarget, accept?: string): Promise<Unstructured> {
  const { path, selectors } = getRequestPath(context, target)
  const includeObject = accept && context.flags.getString('sort-by') ? 'Object' : undefined
  const first = await callApi(
    context,
    'GET',
    `${path}${formatQuery({ ...selectors, includeObject, limit: target.name ? undefined : CHUNK_SIZE })}`,
    { accept },
  )
  const part = first.rows ? 'rows' : 'items'
  const all = { ...first }
  for (let next = first.metadata?.continue; next;) {
    const more = await callApi(
      context,
      'GET',
      `${path}${formatQuery({ ...selectors, includeObject, continue: next, limit: CHUNK_SIZE })}`,
      { accept },
    )
    all[part] = [...all[part], ...more[part]]
    next = more.metadata.continue
  }
  return all
}

/** Fetches all targets, collecting errors instead of stopping at the first. */
async function fetchAll(
  context: CommandContext,
  targets: readonly CommandTarget[],
  accept?: string,
): Promise<TargetResponse[]> {
  const responses: TargetResponse[] = []
  for (const target of targets) {
    try {
      responses.push({ ...target, body: await fetchTarget(context, target, accept) })
    } catch (error) {
      if (!(error instanceof ApiStatusError)) throw error
      if (!(error.status.reason === 'NotFound' && context.flags.getBoolean('ignore-not-found')))
        context.errors.push(error)
    }
  }
  return responses
}

/** Returns the objects in the responses, with their apiVersion and kind. */
function extractObjects(responses: readonly TargetResponse[]): Unstructured[] {
  return responses.flatMap(({ body, resource, name }) =>
    name
      ? [body]
      : body.items.map((item: Unstructured) => ({ apiVersion: body.apiVersion, kind: resource.kind, ...item })),
  )
}

function printObjects(context: CommandContext, responses: readonly TargetResponse[]): void {
  const { flags, print } = context
  const { format, argument } = getOutputFormat(context, TABLE_FORMATS)
  const found = responses.flatMap(response =>
    extractObjects([response]).map(object => ({ resource: response.resource, object })),
  )
  const sorted = sortRows(found, flags.getString('sort-by'))
  const objects = sorted.map(({ object }) =>
    flags.getBoolean('show-managed-fields') ? object : omitManagedFields(object),
  )
  if (format === 'name')
    return sorted.forEach(({ resource, object }) => print(`${getQualifiedKind(resource)}/${object.metadata.name}`))
  if (!responses.length) return
  if (format === 'custom-columns') return printCustomColumns(context, objects, argument)
  const isSingle = responses.length === 1 && responses[0]!.name !== undefined
  printDocument(
    context,
    isSingle ? objects[0]! : { apiVersion: 'v1', items: objects, kind: 'List', metadata: { resourceVersion: '' } },
  )
}

function getTableOptions({ flags }: CommandContext, kinds: number): TableOptions {
  return {
    wide: flags.getString('output') === 'wide',
    withNamespace: flags.getBoolean('all-namespaces'),
    withKind: kinds > 1 || flags.getBoolean('show-kind'),
    noHeaders: flags.getBoolean('no-headers'),
    showLabels: flags.getBoolean('show-labels'),
    labelColumns: flags.getList('label-columns'),
  }
}

/** Quantities such as `500m` and `2Gi` sort by their value. Models staging/src/k8s.io/kubectl/pkg/cmd/get/sorter.go */
function compareValues(one: unknown, other: unknown): number {
  if (one === undefined || other === undefined) return Number(other === undefined) - Number(one === undefined)
  const isQuantity = (value: unknown) => /^\d+(?:\.\d+)?(?:[mkMGT]|[KMGT]i)?$/.test(String(value))
  if (isQuantity(one) && isQuantity(other))
    return compareQuantities(parseQuantity(String(one)), parseQuantity(String(other)))
  return Number(String(one) > String(other)) - Number(String(one) < String(other))
}

function sortRows<Row extends Unstructured>(rows: Row[], path: string | undefined): Row[] {
  if (!path || !rows.length) return rows
  const keys = new Map(rows.map(row => [row, findRelaxedJsonPath(row.object, path)[0]]))
  if ([...keys.values()].every(key => key === undefined))
    throw new UsageError(`couldn't find any field with path ${JSON.stringify(path)} in the list of objects`)
  return rows.toSorted((a, b) => compareValues(keys.get(a), keys.get(b)))
}

/** Prints one table per kind, separated by blank lines. @returns whether anything was printed */
function printTables(context: CommandContext, responses: readonly TargetResponse[], options: TableOptions): boolean {
  const order = context.flags.getString('sort-by')
  const tables: { resource: DiscoveredResource; lines: string[] }[] = []
  for (const { resource, body } of responses.filter(({ body }) => body.rows.length)) {
    const last = tables.at(-1)
    // Named objects of the same kind share a table.
    const isSameTable = last?.resource === resource
    const lines = formatTableRows(order ? { ...body, rows: sortRows(body.rows, order) } : body, resource, {
      ...options,
      noHeaders: options.noHeaders || isSameTable,
    })
    if (isSameTable) last.lines.push(...lines)
    else tables.push({ resource, lines })
  }
  tables.forEach(({ lines }, index) => context.print(`${index && !options.noHeaders ? '\n' : ''}${alignTable(lines)}`))
  return tables.length > 0
}

/** Prints a row for each watch event. */
async function watchTarget(context: CommandContext, target: CommandTarget): Promise<void> {
  const { flags, signal, api } = context
  const options = getTableOptions(context, 1)
  const { path, selectors } = getRequestPath(context, { resource: target.resource })
  const only = target.name ? { fieldSelector: `metadata.name=${target.name}` } : selectors
  const listed = await fetchTarget(context, target, tableAccept)
  const widths: number[] = []
  const { columnDefinitions: columns } = listed
  let hasHeader = false
  const print = (table: Unstructured) => {
    const lines = formatTableRows(
      table,
      target.resource,
      { ...options, noHeaders: options.noHeaders || hasHeader },
      columns,
    )
    if (lines.length) context.print(alignTable(lines, widths))
    hasHeader ||= lines.length > 0
  }
  if (!flags.getBoolean('watch-only')) print(listed)
  const request = {
    method: 'GET',
    path: `${path}${formatQuery({ ...only, resourceVersion: listed.metadata.resourceVersion, watch: 'true' })}`,
    headers: { accept: tableAccept },
  }
  for await (const { type, object } of api.watch(request, signal)) {
    if (type === 'ERROR') throw new ApiStatusError({ status: object.code, body: object })
    if (type !== 'BOOKMARK') print(object)
  }
}

export async function runGet(context: CommandContext): Promise<void> {
  const { flags, args, warn } = context
  const rawPath = flags.getString('raw')
  if (rawPath) return runGetRaw(context, rawPath)
  const { format: output } = getOutputFormat(context, TABLE_FORMATS)
  if (flags.getBoolean('show-labels') && output !== '' && output !== 'wide')
    throw new UsageError(`--show-labels option cannot be used with ${flags.getString('output')} printer`)
  const hasFiles = flags.getString('filename') !== undefined
  if (!args.length && !hasFiles) throw new UsageError('Required resource not specified: such as kubectl get pods')
  const targets: CommandTarget[] = hasFiles
    ? (await readInputManifests(context)).map(({ resource, object: { metadata } }) => ({
        resource,
        name: metadata.name,
        namespace: metadata.namespace,
      }))
    : await resolveTargets(context)
  rejectNamesAcrossNamespaces(context, targets)
  if (flags.getBoolean('watch') || flags.getBoolean('watch-only')) {
    if (targets.length > 1) throw new UsageError('you may only specify a single resource type')
    if (output !== '' && output !== 'wide') throw new NotModelledError(`kubectl get --watch -o ${output}`)
    return watchTarget(context, targets[0]!)
  }
  const asTable = output === '' || output === 'wide'
  const responses = await fetchAll(context, targets, asTable ? tableAccept : undefined)
  const kinds = new Set(targets.map(({ resource }) => resource)).size
  if (!asTable) {
    printObjects(context, responses)
  } else if (
    !printTables(context, responses, getTableOptions(context, kinds)) &&
    !context.errors.length &&
    !flags.getBoolean('ignore-not-found')
  ) {
    warn(
      flags.getBoolean('all-namespaces') || !targets.every(({ resource }) => resource.namespaced)
        ? 'No resources found'
        : `No resources found in ${context.namespace} namespace.`,
    )
  }
  const isEmpty = responses.every(({ body }) => body.rows?.length === 0)
  if (
    asTable &&
    isEmpty &&
    context.namespace === 'kube-system' &&
    responses.some(({ resource }) => resource.kind === 'Pod')
  )
    warn("not modelled: the control plane's own pods. Its components run outside the cluster here")
}
