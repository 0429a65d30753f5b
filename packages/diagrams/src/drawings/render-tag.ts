import type { Point } from '#base/geometry'
import type { ClickRange } from './types.ts'

export type Attributes = Record<string, string | number | undefined>

export function round(value: number): number {
  return Number(value.toFixed(4))
}

/** Values are numbers and known names, so they need no escaping. */
export function renderTag(name: string, attributes: Attributes, content = ''): string {
  const defined = Object.entries(attributes).filter(([, value]) => value !== undefined)
  return `<${name}${defined.map(([key, value]) => ` ${key}="${value}"`).join('')}>${content}</${name}>`
}

export function formatClasses(...names: (string | false | undefined)[]): string {
  return names.flatMap(name => (name ? `dr-${name}` : [])).join(' ')
}

export function getClickAttributes({ from, to }: ClickRange, clicks: number): Attributes {
  if (to < clicks) return { 'data-from': from, 'data-to': to }
  return { 'data-from': from || undefined }
}

export function formatPath(points: Point[]): string {
  return `M${points.flat().map(round).join(' ')}`
}

/** Gives markup the dark scheme's colours, whatever the slide's. */
export function applyPalette(markup: string, isDark: boolean | undefined): string {
  return isDark ? renderTag('g', { class: 'night' }, markup) : markup
}
