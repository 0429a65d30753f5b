/** Collects import warnings with their locations, and formats them for the CLI and the web editor. */
import type { ImportLocation, ImportWarning, ImportWarningType } from './types.ts'

/** `Place` is whatever identifies a position while a document is read, such as an element or a cell number. */
export interface WarningLog<Place> {
  /** The place that is being converted. */
  place: Place | undefined
  add: (type: ImportWarningType, place?: Place) => void
  /** Returns one warning per type. */
  list: (locate: (place: Place) => ImportLocation | undefined) => ImportWarning[]
}

type FormatMessage = (key: string, params: Record<string, string | number>) => string

const MAX_LISTED_LOCATIONS = 3

export function createWarningLog<Place>(): WarningLog<Place> {
  const places = new Map<ImportWarningType, Set<Place | undefined>>()
  const log: WarningLog<Place> = {
    place: undefined,
    add(type, place = log.place) {
      places.set(type, (places.get(type) ?? new Set<Place | undefined>()).add(place))
    },
    list: locate =>
      Array.from(places, ([type, found]) => {
        const locations = [...found].flatMap(place => (place === undefined ? [] : (locate(place) ?? [])))
        return { type, locations: [...new Map(locations.map(one => [JSON.stringify(one), one])).values()] }
      }),
  }
  return log
}

function formatLocation({ cell, text, heading }: ImportLocation, format: FormatMessage): string {
  if (cell !== undefined) return format('location-cell', { cell: String(cell) })
  if (text && heading) return format('location-text-under-heading', { text, heading })
  return format('location-text', { text: text ?? heading ?? '' })
}

/** `format` formats a message of the `editor` namespace, and `name` stands for the document in it. */
export function formatImportWarning({ type, locations }: ImportWarning, name: string, format: FormatMessage): string {
  const message = format(type, { name })
  if (locations.length === 0) return message
  const listed = locations.slice(0, MAX_LISTED_LOCATIONS).map(location => formatLocation(location, format))
  return `${message} ${format('locations', { list: listed.join(', '), more: locations.length - listed.length })}`
}
