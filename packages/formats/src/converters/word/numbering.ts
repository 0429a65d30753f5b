/** Computes the numbers that Word shows before list items and headings (ECMA-376 part 1, 17.9). */
import type { Element } from '@xmldom/xmldom'
import type { WarningSink } from '../types.ts'
import type { Styles } from './styles.ts'
import { formatOrdinal } from '#compiler/source'
import { decodeSymbols } from '../office/decode-symbol-fonts.ts'
import { findChild, findChildren, getAttribute, readToggle, readValue } from '../office/xml.ts'
import { findProperty } from './styles.ts'

export interface ListMarker {
  listId: string
  level: number
  /** In twips. */
  indent?: number
  isBullet: boolean
  /** What Word shows, such as "3.", "(b)" or "•". Empty for a paragraph that continues an item. */
  label: string
}

export interface Numbering {
  /**
   * Counts a paragraph and returns its marker.
   * @param properties the paragraph's `w:pPr`, then those of its styles
   */
  advance: (properties: (Element | undefined)[], styleId: string | undefined) => ListMarker | undefined
}

const LEVELS = [0, 1, 2, 3, 4, 5, 6, 7, 8]
const HTML_TYPES: Record<string, string> = { lowerLetter: 'a', upperLetter: 'A', lowerRoman: 'i', upperRoman: 'I' }

function formatNumber(value: number, format: string, warnings: WarningSink): string {
  if (format === 'none' || format === 'bullet') return ''
  if (format === 'decimalZero') return String(value).padStart(2, '0')
  if (format !== 'decimal' && !HTML_TYPES[format]) warnings.add('simplified-numbering')
  return formatOrdinal(value, HTML_TYPES[format] ?? '1')
}

function indexChildren(parent: Element | undefined, name: string, key: string): Map<string | undefined, Element> {
  return new Map(findChildren(parent, name).map(child => [getAttribute(child, key)?.value, child]))
}

export function readIndent(properties: (Element | undefined)[]): number | undefined {
  const indent = findProperty(properties, 'w:ind')
  const value = (getAttribute(indent, 'w:left') ?? getAttribute(indent, 'w:start'))?.value
  return value === undefined ? undefined : Number(value)
}

/** @param root the root of `numbering.xml` */
export function readNumbering(root: Element | undefined, styles: Styles, warnings: WarningSink): Numbering {
  const definitions = indexChildren(root, 'w:abstractNum', 'w:abstractNumId')
  const instances = indexChildren(root, 'w:num', 'w:numId')
  /** Instances of one definition share their counters. */
  const counters = new Map<Element, (number | undefined)[]>()
  const started = new Set<Element>()

  function findDefinition(instance: Element | undefined): Element | undefined {
    const definition = definitions.get(readValue(instance, 'w:abstractNumId'))
    const [style] = styles.getChain(readValue(definition, 'w:numStyleLink') ?? '')
    const linked = instances.get(readValue(style, 'w:pPr', 'w:numPr', 'w:numId') ?? '')
    return definitions.get(readValue(linked, 'w:abstractNumId') ?? '') ?? definition
  }

  const advance: Numbering['advance'] = (properties, styleId) => {
    const listId = readValue(findProperty(properties, 'w:numPr', 'w:numId')) ?? '0'
    const definition = listId === '0' ? undefined : findDefinition(instances.get(listId))
    if (!definition) return undefined
    const overrides = indexChildren(instances.get(listId), 'w:lvlOverride', 'w:ilvl')
    const defined = indexChildren(definition, 'w:lvl', 'w:ilvl')
    const levels = LEVELS.map(index => findChild(overrides.get(`${index}`), 'w:lvl') ?? defined.get(`${index}`))
    const styleLevel = levels.findIndex(level => styleId && readValue(level, 'w:pStyle') === styleId)
    const level = Number(readValue(findProperty(properties, 'w:numPr', 'w:ilvl')) ?? Math.max(0, styleLevel))
    const current = levels[level]
    if (!current) return undefined

    const getStart = (index: number) =>
      Number(readValue(overrides.get(`${index}`), 'w:startOverride') ?? readValue(levels[index], 'w:start') ?? 0)
    const values = counters.get(definition) ?? []
    counters.set(definition, values)
    const override = findChild(overrides.get(`${level}`), 'w:startOverride')
    if (override && !started.has(override)) {
      started.add(override)
      values[level] = undefined
    }
    values[level] = (values[level] ?? getStart(level) - 1) + 1
    for (const index of LEVELS) {
      if (index < level) values[index] ??= getStart(index)
      else if (index > level && level < Number(readValue(levels[index], 'w:lvlRestart') ?? index))
        values[index] = undefined
    }

    const getFormat = (index: number) =>
      readValue(levels[index], 'w:numFmt') ??
      readValue(levels[index], 'AlternateContent', 'Choice', 'w:numFmt') ??
      'decimal'
    const isBullet = getFormat(level) === 'bullet'
    const template = readValue(current, 'w:lvlText') ?? ''
    const font = getAttribute(findChild(current, 'w:rPr', 'w:rFonts'), 'w:ascii')?.value ?? ''
    const label = isBullet
      ? decodeSymbols(template, font, new Set())
      : template.replaceAll(/%([1-9])/g, (_, digit: string) => {
          const index = Number(digit) - 1
          const format = readToggle(findChild(current, 'w:isLgl')) ? 'decimal' : getFormat(index)
          return formatNumber(values[index] ?? getStart(index), format, warnings)
        })
    const indent = readIndent([properties[0], findChild(current, 'w:pPr'), ...properties.slice(1)])
    return { listId, level, indent, isBullet, label: label.trim() }
  }
  return { advance }
}
