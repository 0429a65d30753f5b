function getCurrentName(name: string, value: unknown): string {
  if (name === 'told') return Array.isArray(value) ? 'responses' : 'delivery'
  return name === 'says' ? 'label' : name === 'onPaper' ? 'isPrinted' : name
}

/** Renames the fields of a step that scenes of earlier releases set. The names of message parameters are the scene's. */
export function renameReleasedFields<T>(value: T): T {
  if (Array.isArray(value)) return value.map(renameReleasedFields) as T
  if (typeof value !== 'object' || value === null) return value
  const entries = Object.entries(value).map(([name, item]) =>
    name === 'params' ? [name, item] : [getCurrentName(name, item), renameReleasedFields(item)],
  )
  return Object.fromEntries(entries)
}
