import type { BrandingConfig } from '#client/themes'
import { readFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { resolveProjectPath } from '#base/paths'
import {
  createFontFaces,
  generateThemeCss,
  generateTokenCss,
  paintLogo,
  resolveTheme,
  usesNewsreader,
} from '#client/themes'
import { readTrimmedLogo } from '../slidev/branding-plugin.ts'
import { listPageCodePoints, subsetFontFaces } from '../slidev/subset-fonts.ts'

/** The deck's theme, logo, colour and font for the reading view and handout: CSS that overrides Podium's, and its files. */
export interface BrandingAssets {
  style: string
  files: Map<string, Uint8Array>
}

const NEWSREADER_CSS = resolveProjectPath('packages/client/src/styles/fonts/newsreader.css')
const HEADINGS = ':is(h1, h2, h3, h4, h5, h6)'
/** The colours of covers and full-colour slides, which a page would load in vain. */
const RE_SLIDE_TOKEN = /--(?:deep[a-z-]{0,9}|field-(?:ink|soft|accent|display|mark)): #\w+; /g

/** `./own/font.woff2` → `own/font.woff2` */
const toAssetPath = (file: string) => file.replace(/^\.\//, '')

/** Returns the rules and files that set headings in the theme's title font, subset to a page's text. */
export async function createTitleFontAssets(branding: BrandingConfig, text: string): Promise<BrandingAssets> {
  const files: BrandingAssets['files'] = new Map()
  if (!usesNewsreader(branding)) return { style: '', files }
  const addFile = (file: string) => {
    files.set(`fonts/${basename(file)}`, readFileSync(file))
    return `fonts/${basename(file)}`
  }
  const characters = await listPageCodePoints([text])
  const faces = await subsetFontFaces(NEWSREADER_CSS, characters, addFile)
  return {
    style: `\n${faces}\nhtml body ${HEADINGS} { font-family: var(--title-font); font-weight: 520 }`,
    files,
  }
}

/** Returns the colours for paper, which keep the theme's accent and drop its dark areas. */
export function generatePrintColourCss({ theme, colours, tokens }: BrandingConfig): string {
  const print = { ...resolveTheme(theme, colours).print, ...tokens?.light, paper: '#ffffff' }
  return generateTokenCss('html:root', print).replace(RE_SLIDE_TOKEN, '')
}

/**
 * Converts the branding in a deck's headmatter.
 * @param branding its `look`
 * @param folder the folder that its paths are relative to
 * @param isHandout uses the colours for paper
 */
export function createBrandingAssets(branding: BrandingConfig, folder: string, isHandout = false): BrandingAssets {
  const { logoShape = 1, font } = branding
  const { family, faces, hasBold } = createFontFaces(font, toAssetPath)
  const logo = branding.logo ? readTrimmedLogo(join(folder, branding.logo), logoShape) : undefined
  const style = [
    ...faces,
    // Images and code keep their font. The custom font is scaled to the same x-height.
    family &&
      `html body { font-family: '${family}', var(--font-sans); font-size-adjust: 0.546 }
html body :is(pre, code, svg, .picture) { font-size-adjust: none }
html body :is(svg, .picture) { font-family: var(--font-sans) }`,
    !hasBold && `html ${HEADINGS} { font-synthesis-weight: none }`,
    generateThemeCss(branding).replace(RE_SLIDE_TOKEN, ''),
    isHandout && generatePrintColourCss(branding),
    logo &&
      `html header::before { display: block; width: min(240px, 48px * ${logo.shape}); aspect-ratio: ${logo.shape}; margin: 0 0 24px auto; content: ''; ${paintLogo(logo)} }`,
  ]
    .filter(Boolean)
    .join('\n')
  const ownFiles = Array.isArray(font)
    ? font.map(({ file }) => [toAssetPath(file), readFileSync(join(folder, file))] as const)
    : []
  return { style, files: new Map(ownFiles) }
}
