/** Folds a manifest until it fits a slide. */

export interface ManifestRow {
  /** 1-based. A row that continues a line has none. */
  number?: number
  indent: number
  text: string
  /** Set if the row is highlighted. It is empty on the rows that continue a labelled one. */
  label?: string
}

/** `line` is the start of a line, without indentation. */
export interface ManifestMark {
  line: string
  label: string
  /** The label isn't in the deck's language, so the locale file's comes first. */
  isFallback?: boolean
}

export const MAX_ROWS = 15
/** What fits in one row at a container's indentation. */
const MAX_RESOURCES_LENGTH = 36

export const RE_NODE_RULE = /\bnode(?:Name|Selector|Affinity):/
const RE_CONTEXT_KEY = /^(?:kind|selector):/
const RE_COMMENT = /(?:^|\s)#.*/
const RE_FOLDED_KEY = /^(?:metadata|ports):/
const RE_INLINE_RESOURCES = /^resources: \{(.+)\}$/
const RE_INLINE_AMOUNTS = /^(?:requests|limits): \{/

export const stripDash = (text: string): string => text.replace(/^- /, '')

/** Lists the lines that have more than a comment. */
export function readRows(file: string, marks: readonly ManifestMark[]): ManifestRow[] {
  return file.split('\n').flatMap((line, index) => {
    const text = line.replace(RE_COMMENT, '').trim()
    const label = marks.find(mark => stripDash(text).startsWith(mark.line))?.label
    return text ? { number: index + 1, indent: line.length - line.trimStart().length, text, label } : []
  })
}

/** A list may have the same indentation as its key. */
function isInside(row: ManifestRow, parent: ManifestRow): boolean {
  return row.indent > parent.indent || (row.indent === parent.indent && row.text.startsWith('- '))
}

/** Hides the values of some keys, and highlights those of labelled keys. */
function foldBlocks(rows: readonly ManifestRow[]): ManifestRow[] {
  let block: ManifestRow | undefined

  return rows.flatMap(row => {
    if (block && isInside(row, block) && !row.label) return block.label ? { ...row, label: '' } : []

    const foldedKey = row.label ? undefined : RE_FOLDED_KEY.exec(row.text)?.[0]
    block = foldedKey || (row.label && row.text.endsWith(':')) ? row : undefined
    return foldedKey ? { ...row, text: `${foldedKey} …` } : row
  })
}

function wrapAtCommas(row: ManifestRow): ManifestRow[] {
  if (row.text.length <= MAX_RESOURCES_LENGTH) return [row]

  const [first = '', ...others] = row.text.split(/(?<=,) /)
  return [{ ...row, text: first }, ...others.map(text => ({ indent: row.indent + 2, text, label: row.label && '' }))]
}

function wrapResources(row: ManifestRow): ManifestRow[] {
  if (RE_INLINE_AMOUNTS.test(row.text)) return wrapAtCommas(row)

  const value = RE_INLINE_RESOURCES.exec(row.text)?.[1]?.trim()
  if (!value) return [row]

  const continued = wrapAtCommas({ indent: row.indent + 2, text: value, label: row.label && '' })
  return [{ ...row, text: 'resources:' }, ...continued]
}

/** Lists the keys and list items that contain a row. */
function listAncestors(row: ManifestRow, rows: readonly ManifestRow[]): ManifestRow[] {
  const getDepth = ({ indent, text }: ManifestRow) => indent + Number(text.startsWith('- '))
  const parent = rows.slice(0, rows.indexOf(row)).findLast(other => getDepth(other) < getDepth(row))
  return parent ? [...listAncestors(parent, rows), parent] : []
}

function markHiddenValue(row: ManifestRow, index: number, rows: readonly ManifestRow[]): ManifestRow {
  const next = rows[index + 1]
  return row.text.endsWith(':') && !(next && isInside(next, row)) ? { ...row, text: `${row.text} …` } : row
}

/** Keeps the rows that the question is about, each with its ancestors, and then the least indented. */
export function foldRows(rows: readonly ManifestRow[]): ManifestRow[] {
  const all = foldBlocks(rows).flatMap(wrapResources)
  const byImportance = [
    ...all.filter(({ text, label }) => label || RE_NODE_RULE.test(text)),
    ...all.filter(({ text, label }) => label === '' || RE_CONTEXT_KEY.test(text)),
    ...all.toSorted((a, b) => a.indent - b.indent),
  ]

  const kept = new Set<ManifestRow>()
  for (const row of byImportance) {
    if (kept.size === MAX_ROWS) break

    const missing = [...listAncestors(row, all), row].filter(needed => !kept.has(needed))
    if (kept.size + missing.length <= MAX_ROWS) missing.forEach(needed => kept.add(needed))
  }
  return all.filter(row => kept.has(row)).map(markHiddenValue)
}
