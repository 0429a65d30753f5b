/**
 * The tab-aligned output of `describe`, and formatters shared by several kinds.
 * Models the helpers of staging/src/k8s.io/kubectl/pkg/describe/describe.go
 */
import type { Labels, LabelSelector, Toleration } from '../../objects.ts'
import { alignColumns, describeLayout } from '../tabwriter.ts'

export const NONE = '<none>'

/** Formats a time like Go's RFC1123Z: `Sun, 22 Nov 2026 15:25:26 +0000`. */
export function formatRfc1123Time(time: string | undefined | null): string {
  return time ? new Date(time).toUTCString().replace('GMT', '+0000') : 'Mon, 01 Jan 0001 00:00:00 +0000'
}

export const getSortedKeys = (map: object | undefined): string[] => Object.keys(map ?? {}).sort()

export class DescribeWriter {
  #lines: string[] = []
  #done = ''

  /** Writes a line, indented by two spaces per level. */
  writeLine(text: string, level = 0): this {
    this.#lines.push(`${'  '.repeat(level)}${text}`)
    return this
  }

  /** Writes a title and its values, one per line. */
  writeList(title: string, values: readonly string[], indent = ''): this {
    const [first = NONE, ...rest] = values
    this.writeLine(`${indent}${title}:\t${first}`)
    rest.forEach(value => this.writeLine(`${indent}\t${value}`))
    return this
  }

  /** Aligns the lines so far. Later lines get their own column widths. */
  flush(): this {
    this.#done += this.#text()
    this.#lines = []
    return this
  }

  #text(): string {
    return this.#lines.length ? `${alignColumns(this.#lines.join('\n'), describeLayout)}\n` : ''
  }

  toUnalignedString(): string {
    return this.#lines.map(line => `${line}\n`).join('')
  }

  toString(): string {
    return this.#done + this.#text()
  }
}

/** Formats labels or a selector as `a=b`, sorted by key. */
export const formatPairs = (map: Labels | undefined): string[] => getSortedKeys(map).map(key => `${key}=${map![key]}`)

const hiddenAnnotation = 'kubectl.kubernetes.io/last-applied-configuration'
const MAX_ANNOTATION_LENGTH = 140

const shorten = (text: string) =>
  text.length > MAX_ANNOTATION_LENGTH - 2 ? `${text.slice(0, MAX_ANNOTATION_LENGTH - 2)}...` : text

/** Writes annotations. A long value starts on its own line. */
export function writeAnnotations(
  writer: DescribeWriter,
  map: Record<string, string> | undefined,
  title = 'Annotations',
): void {
  writer.writeList(
    title,
    getSortedKeys(map)
      .filter(key => key !== hiddenAnnotation)
      .flatMap(key => {
        const value = map![key]!.replace(/\n$/, '')
        const isLong = value.length + key.length + 2 > MAX_ANNOTATION_LENGTH || value.includes('\n')
        return isLong ? [`${key}:`, ...value.split('\n').map(line => `  ${shorten(line)}`)] : [`${key}: ${value}`]
      }),
  )
}

export function formatTolerations(list: Toleration[] = []): string[] {
  return [...list]
    .sort((a, b) => ((a.key ?? '') < (b.key ?? '') ? -1 : 1))
    .map(({ key = '', value, effect, operator, tolerationSeconds }) =>
      [
        `${key}${value ? `=${value}` : ''}${effect ? `:${effect}` : ''}`,
        ...(operator === 'Exists' && !value ? ['op=Exists'] : []),
        ...(tolerationSeconds === undefined ? [] : [`for ${tolerationSeconds}s`]),
      ]
        .filter(Boolean)
        .join(' '),
    )
}

/** Formats a label selector, including its expressions: `app=web,tier in (a,b)`. */
export function formatSelector({ matchLabels, matchExpressions = [] }: LabelSelector = {}): string {
  const expressions = matchExpressions.map(({ key, operator, values = [] }) => {
    const texts: Record<string, string> = {
      In: `${key} in (${[...values].sort().join(',')})`,
      NotIn: `${key} notin (${[...values].sort().join(',')})`,
      Exists: key,
      DoesNotExist: `!${key}`,
    }
    return texts[operator]
  })
  return [...formatPairs(matchLabels), ...expressions].sort().join(',') || NONE
}
