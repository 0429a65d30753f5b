/** Decides from its styles whether an element can be seen. Nothing is laid out, so some cases stay unknown. */
import type { Style } from './create-cascade.ts'
import { Buffer } from 'node:buffer'
import { Features, transformStyleAttribute } from 'lightningcss'
import { isInvisibleOn } from '#formats/web-page'

export type Visibility = 'shown' | 'unknown' | 'hidden'

interface Colour {
  hex: string
  alpha: number
}

/** What an element passes on to its content. */
export interface Appearance {
  /** Its children can't undo this, unlike the other fields. */
  box: Visibility
  isInvisible: boolean
  opacity: number
  fontSize: number
  indent: number
  colour?: Colour
  background: string
  /** An image, a gradient or a shadow may set the text off from the background's colour. */
  hasBackdrop: boolean
  variables: Record<string, string>
  /** Its own declarations, without variables. */
  style: Style
}

export const ROOT_APPEARANCE: Appearance = {
  box: 'shown',
  isInvisible: false,
  opacity: 1,
  fontSize: 16,
  indent: 0,
  colour: { hex: '000000', alpha: 1 },
  background: 'ffffff',
  hasBackdrop: false,
  variables: {},
  style: new Map(),
}

const DARK_SCHEME = { colour: { hex: 'ffffff', alpha: 1 }, background: '121212' }
const MAX_INVISIBLE_OPACITY = 0.05
const MAX_INVISIBLE_FONT_SIZE = 3
const OFF_SCREEN_PIXELS = 900
const MAX_VALUE_LENGTH = 2000
/** More than a line of a page holds, per pixel of its height. */
const CHARACTERS_PER_PIXEL = 8
const PIXELS: Record<string, number> = { pt: 4 / 3, em: 16, rem: 16, vw: 12.8, vh: 9, cm: 38, mm: 3.8, in: 96 }
const RE_LENGTH = /^(-?[\d.]+(?:e\d+)?)([a-z%]*)/
const RE_VARIABLE = /var\((--[\w-]+)(?:,((?:[^()]|\([^()]*\))*))?\)/g
const RE_EMPTY_CLIP =
  /^(?:rect\((?:[01](?:px)?[, ]*){4}\)|inset\((?:[5-9]\d|100)%|circle\(0(?:px|%)?[ )]|polygon\((?:0(?:px)?[, ]*)+\))/
const RE_ZERO_SCALE = /scale[XY]?\((?:0[,)]|[\d.]+, 0\))/

const colours = new Map<string, Colour | undefined>()

/** Finds the colour in a value of any syntax. Returns undefined if there is none. */
function parseColour(value: string): Colour | undefined {
  const options = { errorRecovery: true, include: Features.Colors }
  // The first pass adds an RGB fallback for other colour spaces.
  const { code } = transformStyleAttribute({ ...options, code: Buffer.from(`background:${value}`) })

  let colour: Colour | undefined
  transformStyleAttribute({
    ...options,
    code,
    visitor: {
      Color(found) {
        if (typeof found === 'object' && found.type === 'rgb')
          colour ??= { hex: Buffer.from([found.r, found.g, found.b]).toString('hex'), alpha: found.alpha }
      },
    },
  })
  return colour
}

export function readColour(value: string): Colour | undefined {
  return colours.getOrInsertComputed(value.replace(/^light-dark\(([^,]*),.*/, '$1'), parseColour)
}

/** Returns NaN for anything but a length. */
export function toPixels(value = '', whole = 1000): number {
  const [, size, unit = ''] = RE_LENGTH.exec(value) ?? []
  return Number(size) * (unit === '%' ? whole / 100 : (PIXELS[unit] ?? 1))
}

function substituteVariables(value: string, variables: Appearance['variables'], depth = 0): string {
  if (depth > 4 || value.length > MAX_VALUE_LENGTH) return value.slice(0, MAX_VALUE_LENGTH)

  const replaced = value.replace(RE_VARIABLE, (_, name: string, fallback = '') => variables[name] ?? fallback)
  return replaced === value ? value.trim() : substituteVariables(replaced, variables, depth + 1)
}

function isOffScreen(style: Style): boolean {
  const isPositioned = /absolute|fixed|relative/.test(style.get('position') ?? '')
  const offsets = [
    ...(isPositioned ? ['inset', 'left', 'right', 'top', 'bottom'] : []),
    ...['margin', 'margin-left', 'margin-top', 'translate'],
  ].flatMap(name => style.get(name)?.split(' ') ?? [])
  const translations = /translate\w*\(([^()]*)/.exec(style.get('transform') ?? '')?.[1]?.split(', ') ?? []

  // A percentage moves a column or a menu by its own width, and often back again.
  return [...offsets, ...translations]
    .map(offset => toPixels(offset, 100))
    .some(pixels => pixels <= -OFF_SCREEN_PIXELS || pixels >= 3 * OFF_SCREEN_PIXELS)
}

/** Returns the size beyond which an element cuts off its content. A side may be infinite. */
export function measureFrame(style: Style): { width: number; height: number } {
  function measureSide(side: string, overflow = ''): number {
    // A box as large as the window holds a part that scrolls.
    const sizes = [side, `max-${side}`].map(name => toPixels(style.get(name)?.replace(/^100(?:%|\w?v[wh])$/, '')))
    return /hidden|clip/.test(overflow) ? Math.min(...sizes.filter(Number.isFinite)) : Infinity
  }

  const [x, y = x] = style.get('overflow')?.split(' ') ?? []
  return {
    width: measureSide('width', style.get('overflow-x') ?? x),
    height: measureSide('height', style.get('overflow-y') ?? y),
  }
}

function judgeBox(element: Element, style: Style, opacity: number): Visibility {
  const read = (name: string) => style.get(name) ?? ''
  const { width, height } = measureFrame(style)
  const clip = read('clip-path') || (/absolute|fixed/.test(read('position')) ? read('clip') : '')

  const isRemoved = read('display') === 'none' || read('content-visibility') === 'hidden'
  const isFlat = RE_ZERO_SCALE.test(read('transform')) || read('scale') === '0'
  if (isRemoved || isFlat || RE_EMPTY_CLIP.test(clip) || isOffScreen(style) || width <= 1) return 'hidden'
  // A frame that keeps its proportions has no height of its own, only padding.
  if (height <= 1) return element.textContent.trim() || style.has('max-height') ? 'hidden' : 'unknown'

  const mayFadeIn = /^(?!none)./.test(read('animation') || read('animation-name') || read('transition'))
  if (opacity <= MAX_INVISIBLE_OPACITY) return mayFadeIn ? 'unknown' : 'hidden'

  const isCutOff = Number.isFinite(height) && element.textContent.trim().length > height * CHARACTERS_PER_PIXEL
  const isPartlyClipped = /^(?!none|auto)./.test(clip)
  const isTurnedAway = read('backface-visibility') === 'hidden' && /rotate[XY]\(-?180deg/.test(read('transform'))
  const isObscured = /blur\((?!0)\d/.test(read('filter')) || read('z-index').startsWith('-')
  return isCutOff || isPartlyClipped || isTurnedAway || isObscured ? 'unknown' : 'shown'
}

function applyDeclaration(appearance: Appearance, name: string, value: string, parent: Appearance): void {
  if (/^(?:inherit|unset|currentcolor)?$/i.test(value)) return

  if (name === 'visibility') appearance.isInvisible = value === 'hidden' || value === 'collapse'
  if (name === 'color' || name === 'text-fill-color') appearance.colour = readColour(value)
  if (name === 'text-indent') appearance.indent = toPixels(value)
  if (name === 'text-shadow') appearance.hasBackdrop ||= value !== 'none'

  if (name === 'font-size' || name === 'font') {
    const [size = ''] = /(?<=^| )(?:0|[\d.]+[a-z%]+)(?=$|[ /])/.exec(value) ?? []
    const pixels = /\dem$/.test(size) ? Number.parseFloat(size) * parent.fontSize : toPixels(size, parent.fontSize)
    appearance.fontSize = Number.isNaN(pixels) ? ROOT_APPEARANCE.fontSize : pixels
  }

  if (name === 'background' || name === 'background-color') {
    const colour = readColour(value)
    const isOpaque = colour && colour.alpha >= 0.5
    appearance.background = isOpaque ? colour.hex : parent.background
    appearance.hasBackdrop = !isOpaque && (parent.hasBackdrop || Boolean(colour?.alpha))
  }
  if (name.startsWith('background') && /url\(|gradient\(/.test(value)) appearance.hasBackdrop = true
}

export function computeAppearance(element: Element, declared: Style, parent: Appearance): Appearance {
  const ownVariables = [...declared].filter(([name]) => name.startsWith('--'))
  const variables =
    ownVariables.length > 0
      ? Object.setPrototypeOf(Object.fromEntries(ownVariables), parent.variables)
      : parent.variables
  const style: Style = new Map(
    [...declared]
      .filter(([name]) => !name.startsWith('--'))
      .map(([name, value]) => [name, substituteVariables(value, variables)]),
  )

  const isDark = element.localName === 'html' && /^(?:only )?dark/.test(style.get('color-scheme') ?? '')
  const appearance = { ...parent, ...(isDark && DARK_SCHEME), variables, style }
  for (const [name, value] of style) applyDeclaration(appearance, name, value, parent)
  // The background is drawn only inside the letters.
  if (/(?:^| )text(?: |$)/.test(style.get('background-clip') ?? style.get('background') ?? ''))
    appearance.colour = undefined

  const ownOpacity = toPixels(style.get('opacity') ?? /opacity\(([^()]*)/.exec(style.get('filter') ?? '')?.[1], 1)
  const opacity = parent.opacity * (Number.isNaN(ownOpacity) ? 1 : ownOpacity)
  const box = judgeBox(element, style, opacity)
  return {
    ...appearance,
    opacity: box === 'shown' ? opacity : 1,
    box: box === 'shown' ? parent.box : box,
  }
}

/** `hasAllStyles`: false if a stylesheet that wasn't read may set another colour or background. */
export function judgeText(appearance: Appearance, hasAllStyles: boolean): Visibility {
  const { box, isInvisible, fontSize, indent, colour, background, hasBackdrop } = appearance
  if (isInvisible || fontSize <= MAX_INVISIBLE_FONT_SIZE || Math.abs(indent) >= OFF_SCREEN_PIXELS) return 'hidden'
  if (colour && colour.alpha <= MAX_INVISIBLE_OPACITY) return 'hidden'

  if (!isInvisibleOn(colour?.hex, background)) return box
  return hasAllStyles && !hasBackdrop ? 'hidden' : 'unknown'
}
