import type { ThemeName } from '#compiler/branding'
import type { Tokens } from './themes.ts'
import { encodeLatin1, findContentBounds, hasExifOrientation, hasLightInk, parsePng } from '#formats/images'
import { resolveTheme } from './themes.ts'

/** The `look` field of a deck's headmatter, as the compiler writes it. */
export interface BrandingConfig {
  theme?: ThemeName
  /** Overrides the theme's tokens. Only a deck config sets it. */
  tokens?: { light?: Tokens; dark?: Tokens }
  logo?: string
  logoShape?: number
  /** The brand colour, and another one for dark mode if it differs. */
  colours?: [light: string, dark?: string]
  font?: string | { file: string; weight: string; isItalic?: boolean }[]
}

/** A logo cropped to its content: a CSS background and its aspect ratio. */
export interface LogoBackground {
  background: string
  shape: number
  /** It has one neutral colour, so it can take the text's. */
  isMonochrome: boolean
  /** It was made for a dark background. */
  hasLightInk: boolean
}

const RE_SVG_PAINT = /\b(?:fill|stroke|color)\s*[=:]\s*["']?([^"';}\s]+)/gi
const RE_NEUTRAL = /^(?:currentcolor|black|white|#([\da-f]{1,2})\1\1)$/

function isMonochromeSvg(dataUrl: string): boolean {
  const [, encoded] = /^data:image\/svg\+xml;base64,(.*)/.exec(dataUrl) ?? []
  if (!encoded) return false
  const svg = atob(encoded)
  const paints = new Set(Array.from(svg.matchAll(RE_SVG_PAINT), ([, paint = '']) => paint.toLowerCase()))
  paints.delete('none')
  const [paint = 'black', ...others] = paints
  // White may be a cut-out in shapes that are black by default.
  const isWhite = /^(?:white|#f+)$/.test(paint)
  const hasUnpainted =
    !/<svg\s[^>]*fill=/.test(svg) && /<(?:path|rect|circle|ellipse|polygon|text)(?![^>]*fill)/.test(svg)
  return others.length === 0 && RE_NEUTRAL.test(paint) && !(isWhite && hasUnpainted) && !/<image\b/.test(svg)
}

/**
 * Crops a logo to its content.
 * @param dataUrl the logo file, in base64
 * @param shape the file's aspect ratio
 */
export function createLogoBackground(dataUrl: string, shape: number): LogoBackground {
  const bytes = encodeLatin1(atob(dataUrl.slice(dataUrl.indexOf(',') + 1)))
  const png = parsePng(bytes)
  const isLight = hasLightInk(bytes)
  const bounds = png && !hasExifOrientation(bytes) ? findContentBounds(png, !isLight) : undefined
  const isAllWhite = isLight && png !== undefined && !findContentBounds(png)
  const { left, top, width, height } = bounds ?? { left: 0, top: 0, width: 1, height: 1 }
  const toPosition = (before: number, size: number) => `${size < 1 ? (100 * before) / (1 - size) : 0}%`
  const size = `${100 / width}% ${100 / height}%`
  return {
    background: `url('${dataUrl}') ${toPosition(left, width)} ${toPosition(top, height)} / ${size} no-repeat`,
    shape: (shape * width) / height,
    isMonochrome: isAllWhite || isMonochromeSvg(dataUrl),
    hasLightInk: isLight,
  }
}

/**
 * Returns the CSS family and `@font-face` rules of the author's font, and whether it has a bold face.
 * @param font the configured font
 * @param resolveUrl returns a font file's URL relative to the stylesheet
 */
export function createFontFaces(
  font: BrandingConfig['font'],
  resolveUrl: (file: string) => string,
): { family?: string; faces: string[]; hasBold: boolean } {
  if (!Array.isArray(font)) return { family: font, faces: [], hasBold: true }
  const faces = font.map(
    ({ file, weight, isItalic }) => `@font-face {
  font-family: 'Own font';
  font-weight: ${weight};
  font-style: ${isItalic ? 'italic' : 'normal'};
  font-display: swap;
  src: url('${resolveUrl(file)}')
}`,
  )
  return {
    family: 'Own font',
    faces,
    hasBold: font.some(({ weight }) => Number(weight.split(' ').at(-1)) >= 600),
  }
}

export function usesNewsreader({ theme, font }: BrandingConfig): boolean {
  return theme === 'journal' && !font
}

/** Returns a rule that sets tokens. */
export function generateTokenCss(selector: string, tokens: Tokens): string {
  const declarations = Object.entries(tokens).map(([name, value]) => `--${name}: ${value}`)
  return `${selector} { ${declarations.join('; ')} }`
}

/** A deck config's field may be pale, so its key words take the config's colour instead of yellow. */
function overrideTokens(resolved: Tokens, own: Tokens = {}): Tokens {
  return { ...resolved, 'field-mark': own['field-display'] ?? resolved['field-mark']!, ...own }
}

/** Returns the rules for the deck's theme and colour, or nothing for the default ones. */
export function generateThemeCss({ theme, colours, tokens }: BrandingConfig): string {
  if (!theme && !colours && !tokens) return ''
  const { light, dark } = resolveTheme(theme, colours)
  return [
    generateTokenCss(':root', overrideTokens(light, tokens?.light)),
    generateTokenCss('.night, html.dark', overrideTokens(dark, tokens?.dark)),
  ].join('\n')
}

/** Returns the declarations that paint a logo: in the text's colour if it is monochrome, and otherwise on a plate. */
export function paintLogo({ background, isMonochrome, hasLightInk }: LogoBackground): string {
  const plate = hasLightInk ? '#17191f' : '#fff'
  return isMonochrome
    ? `background: currentColor; mask: ${background}`
    : `background: ${background} ${plate}; color-scheme: light; border-radius: 1px; box-shadow: 0 0 0 3px ${plate}`
}

/**
 * Generates the branding stylesheet. Selectors start with `html` to outrank Podium's. `resolveUrl` returns a font
 * file's URL relative to the stylesheet.
 */
export function generateBrandingCss(
  branding: BrandingConfig,
  { logo, resolveUrl }: { logo?: LogoBackground; resolveUrl: (file: string) => string },
): string {
  const { font } = branding
  const { family, faces, hasBold } = createFontFaces(font, resolveUrl)
  return [
    ...faces,
    // A regular-weight title looks better than synthetic bold.
    !hasBold && 'html .slidev-layout :is(h1, .display) { font-synthesis-weight: none }',
    generateThemeCss(branding),
    // A deck config with its own tokens has its own design. See frame.css.
    branding.tokens && 'html { --kicker-style: plain }',
    // Read by missing-font.ts. Font files are bundled and can't be missing.
    typeof font === 'string' && `html { --own-font: '${font}' }`,
    // Slides were measured in Inter, so match its x-height. Illustrations and code keep their own fonts.
    family &&
      `html .slidev-layout.slidev-layout {
  --title-font: '${family}', var(--font-sans);
  --title-scale: 1;
  font-family: '${family}', var(--font-sans);
  font-size-adjust: 0.546
}
html .slidev-layout :is(pre, code, svg, .scene) { font-size-adjust: none }`,
    logo && `html .slide-logo { --logo-shape: ${logo.shape}; display: block; ${paintLogo(logo)} }`,
  ]
    .filter(Boolean)
    .join('\n')
}
