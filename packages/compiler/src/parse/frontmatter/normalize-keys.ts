import { isObject } from '../../model/is-object.ts'

type Data = Record<string, unknown>

const isScalar = (value: unknown) => typeof value !== 'object' || value instanceof Date
const isName = (item: unknown) => typeof item === 'string' || (isObject(item) && typeof item.name === 'string')

export function isNameList(value: unknown): boolean {
  return [value].flat().every(isName)
}

function defineKeys(names: string, accepts: (value: unknown) => boolean) {
  return names.split(/\s+/).map(key => [key.toLowerCase(), { key, accepts }] as const)
}

/** Podium's keys, by their lower-case name. Another spelling with another kind of value is some other tool's key. */
const KEYS = new Map([
  ...defineKeys(
    `title subtitle description date updated lang language density incremental image theme extends color colour logo
    footer font site suppress-bibliography transition colorSchema selectable codeCopy bareHeadings`,
    isScalar,
  ),
  ...defineKeys('author authors affiliation affiliations institute tags hide bibliography dialect', isNameList),
  ...defineKeys('draft published', value => typeof value === 'boolean'),
  ...defineKeys('references', Array.isArray),
])

/** The options that Quarto also takes below `format: revealjs:`. */
const FORMAT_OPTIONS = ['logo', 'footer', 'incremental']

/**
 * Gives Podium's keys their usual letter case, and moves Quarto's format options to the top level. A key that is already
 * there wins.
 */
export function normalizeKeys(written: Data): { data: Data; renamed: string[] } {
  const data = { ...written }
  const renamed: string[] = []
  for (const [name, value] of Object.entries(written)) {
    const known = KEYS.get(name.toLowerCase())
    if (!known || Object.hasOwn(data, known.key) || !known.accepts(value)) continue
    data[known.key] = value
    renamed.push(name)
  }
  const formats = Object.entries(isObject(data.format) ? data.format : {})
  const options = formats.find(([name]) => name.endsWith('revealjs'))?.[1]
  for (const key of FORMAT_OPTIONS) {
    if (isObject(options) && Object.hasOwn(options, key) && !Object.hasOwn(data, key)) data[key] = options[key]
  }
  return { data, renamed }
}
