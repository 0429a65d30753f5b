import type { ArticleMeta, FrontmatterWarning } from '../../model/article-meta.ts'
import type { Branding } from '../../model/branding.ts'
import type { FrontmatterFields } from './fields.ts'
import { isFontFile, parseColour, THEME_NAMES } from '../../model/branding.ts'
import { cleanText, createWarning, findKeyLine } from './fields.ts'

/** Empty if the key is missing. */
interface BrandingField<T> {
  value?: T
  warning?: FrontmatterWarning
}

const RE_FONT_NAME = /^[\p{L}\d][\p{L}\d -]*$/u

/** Reads the theme, logo, colour and font. */
export function readBranding(fields: FrontmatterFields): Partial<ArticleMeta> {
  const colourKey = fields.data.color === undefined ? 'colour' : 'color'
  const theme = readTheme(fields)
  const logo = readString(fields, 'logo')
  const colour = readColour(fields, colourKey)
  const font = readFont(fields)

  const look: Branding = {}
  if (theme.value) look.theme = theme.value
  if (logo) look.logo = { address: logo, line: findKeyLine(fields, 'logo') }
  if (colour.value) look.colour = colour.value
  if (font.value) look.font = font.value

  const refused = [
    ...checkStrings(fields, ['logo', colourKey, 'font']),
    ...[colour, font, theme].flatMap(({ warning }) => warning ?? []),
  ]
  return Object.keys(look).length > 0 ? { look, refused } : { refused }
}

function readTheme(fields: FrontmatterFields): BrandingField<Branding['theme']> {
  const { theme } = fields.data
  if (theme === undefined) return {}

  const value = THEME_NAMES.find(name => typeof theme === 'string' && name === theme.trim().toLowerCase())
  return value ? { value } : { warning: createWarning(fields, 'theme', 'has no effect: use paper, night or journal') }
}

function readColour(fields: FrontmatterFields, key: string): BrandingField<string> {
  const text = readString(fields, key)
  if (!text) return {}

  const value = parseColour(text)
  return value ? { value } : { warning: createWarning(fields, key, 'is left out: write it as "#a4123f"') }
}

function readFont(fields: FrontmatterFields): BrandingField<Branding['font']> {
  const name = readString(fields, 'font')
  if (!name) return {}
  if (isFontFile(name) || RE_FONT_NAME.test(name)) return { value: { name, line: findKeyLine(fields, 'font') } }

  const problem = 'is left out: use the name of one installed font, such as Georgia, or of a font file'
  return { warning: createWarning(fields, 'font', problem) }
}

function readString({ data }: FrontmatterFields, key: string): string | undefined {
  const value = data[key]
  return typeof value === 'string' ? cleanText(value) : undefined
}

function checkStrings(fields: FrontmatterFields, keys: string[]): FrontmatterWarning[] {
  return keys
    .filter(key => fields.data[key] !== undefined && typeof fields.data[key] !== 'string')
    .map(key => createWarning(fields, key, 'is left out: use a quoted string'))
}
