import type { Json } from '../../model/deck-config.ts'

/** Starts with a letter, so it is no number or date, and has nothing that would end a plain scalar. */
const RE_PLAIN = /^\p{L}(?!.*(?::\s|\s#|[\s:]$))/u
/** Booleans and null in YAML 1.1 or 1.2. */
const RE_KEYWORD = /^(?:true|false|null|yes|no|on|off|y|n)$/i
const MAX_FLOW_LENGTH = 80

/** JSON is valid YAML. Dashes and line separators are escaped because they would end the frontmatter or the line. */
function quote(value: Json): string {
  return JSON.stringify(value)
    .replace(/--/g, '\\u002d\\u002d')
    .replace(
      /[\u007F-\u009F\u2028\u2029\uFEFF-\uFFFF]/g,
      char => `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`,
    )
}

function formatScalar(value: Json, isInFlow = false): string {
  const quoted = quote(value)
  const isPlain =
    typeof value === 'string' && quoted === `"${value}"` && RE_PLAIN.test(value) && !RE_KEYWORD.test(value)
  return isPlain && !(isInFlow && /[,:[\]{}]/.test(value)) ? value : quoted
}

function listEntries(object: { [key: string]: Json }): [string, Json][] {
  return Object.entries(object).filter(([, value]) => value !== undefined)
}

function formatFlow(value: Json): string {
  if (typeof value !== 'object' || value === null) return formatScalar(value, true)
  if (Array.isArray(value)) return `[${value.map(formatFlow).join(', ')}]`
  const entries = listEntries(value).map(([key, item]) => `${formatScalar(key, true)}: ${formatFlow(item)}`)
  return entries.length > 0 ? `{ ${entries.join(', ')} }` : '{}'
}

/** Returns undefined for a collection that is long or has sentences, which gets one line per item. */
function formatInline(value: Json): string | undefined {
  if (typeof value !== 'object' || value === null) return formatScalar(value)
  const flow = formatFlow(value)
  return flow.length <= MAX_FLOW_LENGTH && !quote(value).includes(' ') ? flow : undefined
}

/** Formats a collection as lines of YAML, with quotes only where they are needed. */
export function formatYaml(collection: Json[] | { [key: string]: Json }): string[] {
  const formatNested = (value: Json) => formatYaml(value as typeof collection)
  if (Array.isArray(collection)) {
    return collection.flatMap(item => {
      const inline = formatInline(item)
      return (inline === undefined ? formatNested(item) : [inline]).map((line, at) => `${at ? ' ' : '-'} ${line}`)
    })
  }
  return listEntries(collection).flatMap(([key, value]) => {
    const inline = formatInline(value)
    return inline === undefined
      ? [`${formatScalar(key)}:`, ...formatNested(value).map(line => `  ${line}`)]
      : `${formatScalar(key)}: ${inline}`
  })
}
