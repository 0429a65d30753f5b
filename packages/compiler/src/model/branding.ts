import type { Json } from './deck-config.ts'
import type { Reporter } from './diagnostics.ts'
import type { ImageLookup } from './image-lookup.ts'

export const THEME_NAMES = ['paper', 'night', 'journal'] as const

export type ThemeName = (typeof THEME_NAMES)[number]

/** Branding from an article's frontmatter. */
export interface Branding {
  theme?: ThemeName
  /** The image path as written in the article. */
  logo?: { address: string; line: number }
  /** `#a4123f` */
  colour?: string
  /** The name of a system font, or the path of a font file as written in the article. */
  font?: { name: string; line: number }
}

/** One file of the author's font. */
export interface FontFace {
  /** Relative to the deck. It changes with the file's content. */
  file: string
  /** A weight, or the range of a variable font. */
  weight: string
  isItalic?: true
  /** Returns a character's width on a slide in em, or undefined if the font lacks it. */
  measure?: (codePoint: number, weight: number) => number | undefined
}

/** Resolves a font from one of its files. Returns its faces, or a problem. */
export type FontLookup = (address: string) => FontFace[] | { problem: string }

interface Look {
  [key: string]: Json
}

export const isFontFile = (name: string): boolean => /\.(?:woff2?|ttf|otf)$/i.test(name)

/** Normalizes a hex colour to `#a4123f`. Returns undefined for anything else. */
export function parseColour(input: string): string | undefined {
  const [, digits] = /^#?([\da-f]{6}|[\da-f]{3})$/i.exec(input) ?? []
  return digits && `#${digits.length === 3 ? digits.replace(/./g, '$&$&') : digits}`.toLowerCase()
}

/**
 * Returns the `look` headmatter from which the branding styles are generated, which the default theme doesn't need, and
 * the faces of a font file. Warns about a logo or font that can't be used.
 */
export function resolveBranding(
  { theme, logo, colour, font }: Branding = {},
  { findImage, findFont }: { findImage?: ImageLookup; findFont?: FontLookup },
  warn: Reporter['warn'],
): { look?: Look; faces: FontFace[] } {
  const image = logo && findImage?.(logo.address)
  const isDrawing = image && 'url' in image && image.drawing
  const found = isDrawing ? { problem: 'is a drawing. Remove ".drawing" from its name' } : image
  const problem = found && ('problem' in found ? found.problem : found.warning)
  if (logo && problem) warn(logo.line, `front matter: logo ${logo.address} ${problem}`, 'image-not-loaded')
  const face = font && (isFontFile(font.name) ? findFont?.(font.name) : font.name)
  if (font && typeof face === 'object' && 'problem' in face)
    warn(font.line, `front matter: font ${font.name} ${face.problem}`, 'font-not-loaded')
  const faces = Array.isArray(face) ? face : []
  const look = {
    ...(theme && { theme }),
    ...(found &&
      'url' in found && { logo: found.url, logoShape: Math.round((found.width / found.height) * 100) / 100 }),
    ...(colour && { colours: [colour] }),
    ...(typeof face === 'string' && { font: face }),
    ...(faces.length > 0 && { font: faces.map(({ measure, ...files }) => files) }),
  }
  return Object.keys(look).length > 0 ? { look, faces } : { faces }
}

/**
 * Applies an article's branding over a deck config's. A theme replaces the config's colours and tokens, which would
 * otherwise cover it, except for lengths, on which illustrations rely.
 */
export function mergeBranding(configured: Json | undefined, own: Look): Look {
  const { colours, tokens, ...rest } = (configured ?? {}) as Look
  const look = { ...rest, ...(colours && !own.theme && { colours }), ...own }
  if (!tokens) return look
  const mergeTokens = (scheme: 'light' | 'dark') => {
    const entries = Object.entries((tokens as Record<string, Look | undefined>)[scheme] ?? {})
    const kept = entries.filter(([, value]) => !own.theme || String(value).endsWith('px'))
    // The config's tokens may leave no other place for the author's colour.
    return { ...Object.fromEntries(kept), ...(own.colours && { kicker: 'var(--part-0)' }) }
  }
  return { ...look, tokens: { light: mergeTokens('light'), dark: mergeTokens('dark') } }
}
