/** Resolves DrawingML colours to `RRGGBB`. */
import type { Element } from '@xmldom/xmldom'
import { findChild, findDescendants, getChildren, getName } from './xml.ts'

export type SchemeColors = Record<string, string>

const COLOR_ELEMENTS = ['a:srgbClr', 'a:sysClr', 'a:schemeClr', 'a:prstClr']
const PRESET_COLORS: SchemeColors = { white: 'FFFFFF', black: '000000', window: 'FFFFFF', windowText: '000000' }
const GAMMA = 2.2

function toChannels(color: string): number[] {
  return [0, 2, 4].map(start => Number.parseInt(color.slice(start, start + 2), 16) / 255)
}

function toHex(channels: number[]): string {
  const bytes = channels.map(channel => Math.round(Math.min(1, Math.max(0, channel)) * 255))
  return bytes.map(byte => byte.toString(16).padStart(2, '0').toUpperCase()).join('')
}

/** Applies "darker 25%" and the like, which change the lightness of HSL. */
function applyLightness(color: string, element: Element): string {
  const readShare = (name: string, fallback: number) =>
    Number(findChild(element, name)?.getAttribute('val') ?? fallback * 100_000) / 100_000
  const channels = toChannels(color)
  const before = (Math.max(...channels) + Math.min(...channels)) / 2
  const after = Math.min(1, before * readShare('a:lumMod', 1) * readShare('a:shade', 1) + readShare('a:lumOff', 0))
  const getChromaRange = (lightness: number) => 1 - Math.abs(2 * lightness - 1)

  return toHex(
    channels.map(value => after + ((value - before) * getChromaRange(after)) / (getChromaRange(before) || 1)),
  )
}

/** A tint mixes a colour with white, in linear light. */
function applyTint(color: string, element: Element): string {
  const share = Number(findChild(element, 'a:tint')?.getAttribute('val') ?? 100_000) / 100_000
  return share < 1 ? toHex(toChannels(color).map(value => (value ** GAMMA * share + 1 - share) ** (1 / GAMMA))) : color
}

function readColor(element: Element, scheme: SchemeColors): string | undefined {
  const value = element.getAttribute('lastClr') || element.getAttribute('val') || ''
  const color = String(getName(element) === 'a:schemeClr' ? scheme[value] : (PRESET_COLORS[value] ?? value))
  return /^[\da-f]{6}$/i.test(color) ? applyTint(applyLightness(color, element), element) : undefined
}

/** Returns the colour of a fill, or the mean of a gradient's. */
export function readFillColor(fill: Element | undefined, scheme: SchemeColors): string | undefined {
  const elements = fill && !findChild(fill, 'a:blipFill') ? findDescendants(fill, COLOR_ELEMENTS) : []
  const colors = elements.flatMap(element => readColor(element, scheme) ?? []).map(toChannels)
  const getMean = (channel: number) => colors.reduce((sum, color) => sum + color[channel]!, 0) / colors.length
  return colors.length > 0 ? toHex([0, 1, 2].map(getMean)) : undefined
}

/**
 * Returns a theme's colours by the names that slides use, such as `tx1`.
 * @param colorScheme the theme's `a:clrScheme`
 * @param colorMap says which of them each name stands for
 */
export function readSchemeColors(colorScheme: Element | undefined, colorMap: Element | undefined): SchemeColors {
  const themeColors = new Map(getChildren(colorScheme).map(entry => [entry.localName, readFillColor(entry, {})]))
  const entries = Array.from(colorMap?.attributes ?? [], ({ name, value }) => [name, themeColors.get(value)])
  return Object.fromEntries([...entries, ...themeColors].filter(([name, color]) => color && name !== 'extLst'))
}
