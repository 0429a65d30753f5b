import type { Element } from '@xmldom/xmldom'
import type { TextPaint } from './types.ts'
import { readProperty } from './parse-svg.ts'

const RE_HIDDEN =
  /(?:^|[;\s])(?:display\s*:\s*none|visibility\s*:\s*(?:hidden|collapse)|opacity\s*:\s*(?:0|0?\.0+)(?![.\d]))/i
const RE_TRANSPARENT = /^(?:transparent|#[\da-f]{3}0|#[\da-f]{6}00)\b/i
const RE_ALPHA = /^(?!url)\w+\((?:(?:[^,]+,){3}|[^/]+\/)([^)]+)\)/i
const RE_RELATIVE_SIZE = /\d(?:em|%)/

export function formatAttributes(element: Element): string {
  return Array.from(element.attributes, ({ name, value }) => `${name}: ${value}`).join(';')
}

/** Whether attributes, written as CSS declarations, hide an element with all its content. */
export function isHidden(attributes: string): boolean {
  return RE_HIDDEN.test(attributes)
}

function isZero(value = ''): boolean {
  return Number.parseFloat(value) <= 0
}

function isTransparent(colour: string): boolean {
  return colour.startsWith('none') || RE_TRANSPARENT.test(colour) || isZero(RE_ALPHA.exec(colour)?.[1])
}

export function readTextPaint(element: Element, parent: TextPaint = {}): TextPaint {
  function testProperty(name: string, test: (value: string) => boolean): boolean | undefined {
    const value = readProperty(element, name)?.toLowerCase()
    return !value || value === 'inherit' ? undefined : test(value)
  }

  // A group's fill="none" is meant for its shapes: its labels expect their colour from the theme.
  const isLabel = element.localName === 'text' || element.localName === 'tspan'
  const lacksFill = (fill: string): boolean => (fill === 'none' ? isLabel : isTransparent(fill))
  const lacksSize = (size: string): boolean => isZero(size) || Boolean(parent.lacksSize && RE_RELATIVE_SIZE.test(size))

  return {
    lacksFill: testProperty('fill', lacksFill) ?? parent.lacksFill,
    lacksFillOpacity: testProperty('fill-opacity', isZero) ?? parent.lacksFillOpacity,
    lacksStroke: testProperty('stroke', isTransparent) ?? parent.lacksStroke ?? true,
    lacksStrokeOpacity: testProperty('stroke-opacity', isZero) ?? parent.lacksStrokeOpacity,
    lacksStrokeWidth: testProperty('stroke-width', isZero) ?? parent.lacksStrokeWidth,
    lacksSize: testProperty('font-size', lacksSize) ?? parent.lacksSize,
  }
}

export function isTextVisible(paint: TextPaint = {}): boolean {
  const isFilled = !paint.lacksFill && !paint.lacksFillOpacity
  const isOutlined = !paint.lacksStroke && !paint.lacksStrokeOpacity && !paint.lacksStrokeWidth
  return !paint.lacksSize && (isFilled || isOutlined)
}
