import type { Json } from './deck-config.ts'
import type { Reporter } from './diagnostics.ts'
import type { ImageLookup } from './images/image-lookup.ts'

/** Branding from an article's frontmatter. */
export interface Branding {
  /** The image path as written in the article. */
  logo?: { address: string; line: number }
  /** `#a4123f` */
  colour?: string
  /** The name of a system font, or the path of a font file as written in the article. */
  font?: { name: string; line: number }
}

/**
 * Resolves a font from one of its files. Returns each face's path relative to the deck and its weights, or a problem.
 */
export type FontLookup = (address: string) => { file: string; weight: string; isItalic?: true }[] | { problem: string }

export const isFontFile = (name: string): boolean => /\.(?:woff2?|ttf|otf)$/i.test(name)

/** `--paper` of src/styles/tokens.css, light and dark. */
export const BACKGROUND_COLOURS = ['#fbfaf7', '#111417'] as const
/** WCAG 2.2, 1.4.3: for text of any size. */
const MIN_CONTRAST = 4.5

const parseRgb = (colour: string) => [1, 3, 5].map(at => Number.parseInt(colour.slice(at, at + 2), 16))

/** Relative luminance as WCAG 2.2 defines it. */
function getLuminance(colour: string): number {
  const [red, green, blue] = parseRgb(colour)
    .map(value => value / 255)
    .map(value => (value <= 0.04045 ? value / 12.92 : ((value + 0.055) / 1.055) ** 2.4)) as [number, number, number]
  return 0.2126 * red + 0.7152 * green + 0.0722 * blue
}

export function getContrastRatio(colour: string, other: string): number {
  const [dark, light] = [getLuminance(colour), getLuminance(other)].sort((a, b) => a - b) as [number, number]
  return (light + 0.05) / (dark + 0.05)
}

/** Darkens or lightens a text colour just enough to be readable on the background. */
export function ensureContrast(colour: string, background: string): string {
  const end = getLuminance(background) > 0.5 ? 0 : 255
  const mix = (part: number) =>
    `#${parseRgb(colour)
      .map(value =>
        Math.round(value + (end - value) * part)
          .toString(16)
          .padStart(2, '0'),
      )
      .join('')}`
  return Array.from({ length: 21 }, (_, step) => mix(step / 20)).find(
    candidate => getContrastRatio(candidate, background) >= MIN_CONTRAST,
  )!
}

/** Normalizes a hex colour to `#a4123f`. Returns undefined for anything else. */
export function parseColour(input: string): string | undefined {
  const [, digits] = /^#?([\da-f]{6}|[\da-f]{3})$/i.exec(input) ?? []
  return digits && `#${digits.length === 3 ? digits.replace(/./g, '$&$&') : digits}`.toLowerCase()
}

/**
 * Returns the `look` headmatter from which the branding styles are generated, or nothing for the default theme. Warns
 * about a logo or font that can't be used.
 */
export function resolveBranding(
  { logo, colour, font }: Branding = {},
  { findImage, findFont }: { findImage?: ImageLookup; findFont?: FontLookup },
  warn: Reporter['warn'],
): { look?: Json } {
  const found = logo && findImage?.(logo.address)
  if (logo && found && 'problem' in found)
    warn(logo.line, `front matter: logo ${logo.address} ${found.problem}`, 'image-not-loaded')
  const face = font && (isFontFile(font.name) ? findFont?.(font.name) : font.name)
  if (font && typeof face === 'object' && 'problem' in face)
    warn(font.line, `front matter: font ${font.name} ${face.problem}`, 'font-not-loaded')
  const look = {
    ...(found &&
      'url' in found && { logo: found.url, logoShape: Math.round((found.width / found.height) * 100) / 100 }),
    ...(colour && { colours: BACKGROUND_COLOURS.map(background => ensureContrast(colour, background)) }),
    ...(face && !(typeof face === 'object' && 'problem' in face) && { font: face }),
  }
  return Object.keys(look).length > 0 ? { look } : {}
}
