/** Turns an object of a list or an event into its published name, cells and fields. */
import type { TablePrinter, Unstructured } from '#cluster/apiserver'
import type { Revision } from '#live/records'
import type { WatchInput } from '../input/watch-input.ts'
import type { ChangedField } from './list-changed-fields.ts'
import type { CommandContext } from './list-deliveries.ts'
import type { RecordedWrite } from './recorded-write.ts'
import { createCustomPrinter, resourceTypes, tablePrinters } from '#cluster/apiserver'
import { MASK } from '#cluster/privacy'
import { formatFieldValue, listChangedFields } from './list-changed-fields.ts'
import { listEndpoints } from './list-endpoints.ts'
import { addNamespace, createObjectNames, formatKind, listVersions } from './name-objects.ts'
import { createPublicValues, NONE, PUBLIC_COLUMNS } from './public-values.ts'

/** All that its functions return may be published. */
export interface ObjectPrinter {
  input: WatchInput
  recording: readonly RecordedWrite[]
  /** For a row: `A`, `C (v2)`, `web v1`. Undefined if it is private. */
  getName: (object: Unstructured) => string | undefined
  /** For a caption: `C`, `web (dev)`. */
  getShortName: (object: Unstructured) => string | undefined
  /** With its kind: `pod A`, `ConfigMap demo (dev)`. */
  getSubject: (object: Unstructured) => string
  /** kubectl's wide columns by header, the most telling first, without the name and the ages. */
  getCells: (object: Unstructured) => Record<string, string>
  listFields: (revision: Revision) => ChangedField[]
  getField: (object: Unstructured, field: ChangedField) => string
  /** Whether the narrator may quote a text as that parameter. */
  isPublicWord: (text: string, param: string) => boolean
}

/** What a step's captions and cards are made from. */
export interface StepContext extends CommandContext {
  printer: ObjectPrinter
}

/** The row has the name, an Event's object is its name, and the others change with time alone. */
const RE_OMITTED_HEADER = /^(?:NAME|OBJECT|AGE|DURATION|LAST SCHEDULE|(?:FIRST|LAST) SEEN)$/
const RE_RESTART_AGE = / \(.* ago\)$/
const RE_VERSION = /^v\d+$/
/** In characters. If a cell would be longer, endpoints have only their pods. */
const MAX_ENDPOINTS_LENGTH = 30

/** Returns undefined for a built-in kind. */
function findCustomPrinter(object: Unstructured, definitions: readonly Unstructured[]): TablePrinter | undefined {
  const [group, versionName] = String(object.apiVersion).split('/')
  const definition = definitions.findLast(({ spec }) => spec.group === group && spec.names.kind === object.kind)
  if (!definition) return undefined

  const version = definition.spec.versions.find(({ name }: Unstructured) => name === versionName)
  const columns: Unstructured[] = version?.additionalPrinterColumns ?? []
  return createCustomPrinter({ additionalPrinterColumns: columns.filter(({ type }) => type !== 'date') })
}

function printCells(object: Unstructured, printer: TablePrinter | undefined): Record<string, string> {
  const values = printer?.cells(object, 0) ?? []
  const headers = printer?.columns.map(column => column.replace('+', '').toUpperCase()) ?? []
  const cells = headers.map((header, index) => [header, String(values[index] ?? '').replace(RE_RESTART_AGE, '')])

  return Object.fromEntries(cells.filter(([header]) => !RE_OMITTED_HEADER.test(header!)))
}

export function createObjectPrinter(input: WatchInput, recording: readonly RecordedWrite[]): ObjectPrinter {
  const published = createPublicValues(input, recording)
  const names = createObjectNames(recording, published.isName)
  const versions = listVersions(recording)
  const definitions = versions.filter(({ kind }) => kind === 'CustomResourceDefinition')
  const cellCache = new WeakMap<Unstructured, Record<string, string>>()
  const hasRoomForIPs = versions.every(object => formatEndpoints(object, true).length <= MAX_ENDPOINTS_LENGTH)

  function getPlainName(object: Unstructured): string | undefined {
    return object.kind === 'ReplicaSet' && !published.isName(object) ? undefined : names.getPlainName(object)
  }

  function getVariant(object: Unstructured): string | undefined {
    const variant = names.getVariant(object) ?? ''
    return RE_VERSION.test(variant) || published.isLabelValue(variant) ? variant : undefined
  }

  function getName(object: Unstructured): string | undefined {
    const variant = getVariant(object)
    return variant ? `${getPlainName(object)} (${variant})` : getPlainName(object)
  }

  function getShortName(object: Unstructured): string | undefined {
    return addNamespace(getPlainName(object), object)
  }

  function getSubject(object: Unstructured): string {
    const name = getShortName(object)
    if (object.kind === 'Node' && name?.startsWith('node')) return name

    if (object.kind === 'Event' && name) return `Event (${getPlainName(object)})`

    const kind = formatKind(object)
    const isKindPublic = resourceTypes.some(type => type.kind === object.kind)
    return name ? `${kind} ${name}` : isKindPublic ? kind : MASK
  }

  function formatEndpoints(object: Unstructured, hasIPs: boolean): string {
    const texts = listEndpoints(object).map(({ ip, pod }) => {
      const address = published.isCell(object, 'IP', ip) ? ip : MASK
      if (!pod || !getName(pod)) return address

      const details = [getPlainName(pod), getVariant(pod)].filter(Boolean)
      return hasIPs ? `${address} (${details.join(', ')})` : getName(pod)
    })

    return texts.join(', ') || NONE
  }

  /** kubectl lists the addresses of an EndpointSlice whether or not they are ready, and without their pods. */
  function printBuiltInCells(object: Unstructured): Record<string, string> {
    const resource = resourceTypes.find(({ kind }) => kind === object.kind)?.resource ?? ''
    const cells = printCells(object, tablePrinters[resource])
    if (!cells.ENDPOINTS) return cells

    const endpoints = listEndpoints(object)
    const ready = `${endpoints.filter(({ isReady }) => isReady).length}/${endpoints.length}`
    const readiness = object.kind === 'EndpointSlice' && { READY: ready }
    return { ...cells, ENDPOINTS: formatEndpoints(object, hasRoomForIPs), ...readiness }
  }

  function getCells(object: Unstructured): Record<string, string> {
    const cells = cellCache.get(object) ?? printPublicCells(object)
    cellCache.set(object, cells)
    return cells
  }

  function printPublicCells(object: Unstructured): Record<string, string> {
    const customPrinter = findCustomPrinter(object, definitions)
    if (customPrinter) return published.hasFiles ? {} : printCells(object, customPrinter)

    const cells = printBuiltInCells(object)
    const publicHeaders = PUBLIC_COLUMNS[object.kind] ?? []
    const headers = published.hasFiles ? publicHeaders : [...publicHeaders, ...Object.keys(cells)]

    return Object.fromEntries(
      headers.map(header => {
        const text = cells[header] ?? ''
        const items = header === 'IMAGES' ? text.split(',') : [text]
        return [header, items.map(item => (published.isCell(object, header, item) ? item : MASK)).join(',')]
      }),
    )
  }

  function listFields(revision: Revision): ChangedField[] {
    const { object, previous } = revision
    return previous && published.isRevision(revision) ? listChangedFields(previous, object) : []
  }

  function getField(object: Unstructured, { path, read }: ChangedField): string {
    const text = formatFieldValue(read(object), !published.hasFiles)
    if (text === undefined) return NONE

    return published.isField(object, path, text) ? text : MASK
  }

  return {
    input,
    recording,
    getName,
    getShortName,
    getSubject,
    getCells,
    listFields,
    getField,
    isPublicWord: published.isWord,
  }
}
