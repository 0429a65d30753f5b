/** A deck's theme, logo, colour and font. */
export type { FontLookup, ThemeName } from './src/model/branding.ts'
export { isFontFile, THEME_NAMES } from './src/model/branding.ts'
