/** Resolves a deck's theme and branding to CSS. */
export type { BrandingConfig, LogoBackground } from './src/shared/branding-css.ts'
export {
  createFontFaces,
  createLogoBackground,
  generateBrandingCss,
  generateThemeCss,
  generateTokenCss,
  paintLogo,
  usesNewsreader,
} from './src/shared/branding-css.ts'
export type { Tokens } from './src/shared/themes.ts'
export { resolveTheme } from './src/shared/themes.ts'
