import type { BrandingConfig } from '../../slidev/shared/branding-css.ts'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { readTrimmedLogo } from '../../slidev/node/branding-plugin.ts'
import { createFontFaces, generatePartColoursCss } from '../../slidev/shared/branding-css.ts'

/** The author's logo, colour and font for the reading view and handout: CSS that overrides Podium's, and its files. */
export interface BrandingAssets {
  style: string
  files: Map<string, Uint8Array>
}

const HEADINGS = ':is(h1, h2, h3, h4, h5, h6)'

/** `./own/font.woff2` → `own/font.woff2` */
const toAssetPath = (file: string) => file.replace(/^\.\//, '')

/** Converts the branding in a deck's headmatter. Its paths are relative to `folder`. */
export function createBrandingAssets(
  { logo, logoShape = 1, colours, font }: BrandingConfig,
  folder: string,
): BrandingAssets {
  const { family, faces, hasBold } = createFontFaces(font, toAssetPath)
  const { background, shape } = logo ? readTrimmedLogo(join(folder, logo), logoShape) : {}
  const style = [
    ...faces,
    // Images and code keep their font. The custom font is scaled to the same x-height.
    family &&
      `html body { font-family: '${family}', var(--font-sans); font-size-adjust: 0.546 }
html body :is(pre, code, svg, .picture) { font-size-adjust: none }
html body :is(svg, .picture) { font-family: var(--font-sans) }`,
    !hasBold && `html ${HEADINGS} { font-synthesis-weight: none }`,
    colours && generatePartColoursCss(colours),
    // A logo's white background blends into the page. In dark mode the logo gets a white backing.
    logo &&
      `html header::before { display: block; box-sizing: border-box; width: min(240px, 64px * ${shape}); aspect-ratio: ${shape}; margin: 0 0 24px auto; background: ${background}; content: ''; mix-blend-mode: multiply }
html.dark header::before { background-color: #fff; outline: 5px solid #fff; mix-blend-mode: normal }`,
  ]
    .filter(Boolean)
    .join('\n')
  return {
    style,
    files: new Map(
      Array.isArray(font) ? font.map(({ file }) => [toAssetPath(file), readFileSync(join(folder, file))]) : [],
    ),
  }
}
