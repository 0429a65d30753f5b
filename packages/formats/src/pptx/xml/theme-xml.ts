import type { PptxTheme } from '../types.ts'
import { DRAWING_NAMESPACE } from '../pptx-package.ts'
import { escapeXml } from './text-xml.ts'

const ACCENT_NAMES = ['accent1', 'accent2', 'accent3', 'accent4', 'accent5', 'accent6']
/** The theme's colour behind each name that slides use. */
export const COLOR_MAP: Record<string, string> = {
  tx1: 'dk1',
  bg1: 'lt1',
  tx2: 'dk2',
  bg2: 'lt2',
  ...Object.fromEntries([...ACCENT_NAMES, 'hlink', 'folHlink'].map(name => [name, name])),
}
const PLAIN_FILL = '<a:solidFill><a:schemeClr val="phClr"/></a:solidFill>'

export function renderColorMap(tag: string, colorMap: Record<string, string>): string {
  const attributes = Object.entries(COLOR_MAP).map(([name, usual]) => `${name}="${escapeXml(colorMap[name] ?? usual)}"`)
  return `<${tag} ${attributes.join(' ')}/>`
}

export const COLOR_MAP_XML = renderColorMap('p:clrMap', COLOR_MAP)

export function listSchemeColors({ text, background, mutedText, surface, accents }: PptxTheme): Record<string, string> {
  return {
    tx1: text,
    tx2: mutedText,
    bg1: background,
    bg2: surface,
    ...Object.fromEntries(ACCENT_NAMES.map((name, index) => [name, accents[index] ?? mutedText])),
  }
}

/** Links have the accent colour. */
export function listThemeColors(theme: PptxTheme): Record<string, string> {
  const colors = listSchemeColors(theme)
  const accent = colors.accent1 ?? theme.text
  return Object.fromEntries(Object.entries(COLOR_MAP).map(([name, tag]) => [tag, colors[name] ?? accent]))
}

/** Chinese, Japanese, Korean, Arabic and Hebrew text gets the viewer's font, unless the author chose one. */
function renderFont(tag: string, font: string, isOwnFont?: boolean): string {
  const typeface = escapeXml(font)
  const other = isOwnFont ? typeface : ''
  return `<a:${tag}><a:latin typeface="${typeface}"/><a:ea typeface="${other}"/><a:cs typeface="${other}"/></a:${tag}>`
}

/** Each list of styles needs three entries. */
function renderStyles(): string {
  const styles = {
    fillStyleLst: PLAIN_FILL,
    lnStyleLst: `<a:ln w="19050">${PLAIN_FILL}</a:ln>`,
    effectStyleLst: '<a:effectStyle><a:effectLst/></a:effectStyle>',
    bgFillStyleLst: PLAIN_FILL,
  }
  return Object.entries(styles)
    .map(([tag, style]) => `<a:${tag}>${style.repeat(3)}</a:${tag}>`)
    .join('')
}

export function renderTheme(theme: PptxTheme): string {
  const { font, titleFont = font, isOwnFont } = theme
  const colors = Object.entries(listThemeColors(theme)).map(
    ([tag, color]) => `<a:${tag}><a:srgbClr val="${color}"/></a:${tag}>`,
  )
  const fonts = renderFont('majorFont', titleFont, isOwnFont) + renderFont('minorFont', font, isOwnFont)

  return (
    `<a:theme xmlns:a="${DRAWING_NAMESPACE}" name="Podium"><a:themeElements>` +
    `<a:clrScheme name="Podium">${colors.join('')}</a:clrScheme><a:fontScheme name="Podium">${fonts}</a:fontScheme>` +
    `<a:fmtScheme name="Podium">${renderStyles()}</a:fmtScheme></a:themeElements></a:theme>`
  )
}

/** Renders the style of one level of text, in the theme's text colour and one of its two fonts. */
export function renderLevelStyle(
  level: number,
  { font = 'mn', size, attributes = '', marker = '' }: LevelStyle = {},
): string {
  const fonts = `<a:latin typeface="+${font}-lt"/><a:ea typeface="+${font}-ea"/><a:cs typeface="+${font}-cs"/>`
  return (
    `<a:lvl${level}pPr ${attributes}>${marker}<a:defRPr sz="${size ?? 1800}" b="${font === 'mj' ? 1 : 0}">` +
    `<a:solidFill><a:schemeClr val="tx1"/></a:solidFill>${fonts}</a:defRPr></a:lvl${level}pPr>`
  )
}

interface LevelStyle {
  /** The major font is for titles, and the minor one for other text. */
  font?: 'mj' | 'mn'
  /** In hundredths of a point. */
  size?: number
  attributes?: string
  marker?: string
}
