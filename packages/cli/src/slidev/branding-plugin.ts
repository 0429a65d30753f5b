import type { ResolvedSlidevOptions } from '@slidev/types'
import type { Plugin } from 'vite'
import type { BrandingConfig, LogoBackground } from '#client/themes'
import { readFileSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import { parseSync } from '@slidev/parser'
import { resolveProjectPath, toRelativeCssUrl } from '#base/paths'
import { createLogoBackground, generateBrandingCss, usesNewsreader } from '#client/themes'
import { getMimeType } from '#formats/files'
import { restoreHeadmatter } from './restore-deck.ts'

/** The style sheet of the journal theme's title font. */
const RE_NEWSREADER_CSS = /\/styles\/fonts\/newsreader\.css(?:\?|$)/
const STYLESHEET_PATH = resolveProjectPath('packages/client/src/styles/branding.css')

/** Reads a logo file and crops its margins. */
export function readTrimmedLogo(path: string, shape: number): LogoBackground {
  return createLogoBackground(`data:${getMimeType(path)};base64,${readFileSync(path, 'base64')}`, shape)
}

/**
 * Builds a deck's branding stylesheet. File paths are relative to the deck's `folder`. By default, URLs are relative to
 * the stylesheet, as Vite expects.
 */
export function buildBrandingCss(
  { logo, logoShape = 1, ...branding }: BrandingConfig,
  folder: string,
  resolveUrl = (file: string) => toRelativeCssUrl(dirname(STYLESHEET_PATH), join(folder, file)),
): string {
  return generateBrandingCss(branding, {
    logo: logo ? readTrimmedLogo(join(folder, logo), logoShape) : undefined,
    resolveUrl,
  })
}

/** Serves the deck's theme, logo, colour and font as packages/client/src/styles/branding.css, and updates it when the deck changes. */
export function createBrandingPlugin({ entry }: Pick<ResolvedSlidevOptions, 'entry'>): Plugin {
  const readBranding = async () => {
    // This runs on every save, so parse only the headmatter.
    const [headmatter = ''] = /^[\s\S]*?\n---.*/.exec(readFileSync(entry, 'utf8')) ?? []
    const { look } = await restoreHeadmatter(parseSync(headmatter, entry).slides[0]?.frontmatter ?? {}, entry)
    return (look ?? {}) as BrandingConfig
  }
  const readCss = async () => buildBrandingCss(await readBranding(), dirname(entry))
  let style = ''
  return {
    name: 'podium:branding',
    enforce: 'pre',
    load: {
      filter: { id: [/\/styles\/branding\.css$/, RE_NEWSREADER_CSS] },
      async handler(id) {
        if (id.endsWith('branding.css')) return (style = await readCss())
        // A site has only its own theme's fonts. While presenting, the theme can change.
        return this.environment.mode === 'build' && !usesNewsreader(await readBranding()) ? '' : undefined
      },
    },
    async handleHotUpdate({ file: changed, server }) {
      if (resolve(changed) !== resolve(entry) || (await readCss()) === style) return
      for (const module of server.moduleGraph.getModulesByFile(STYLESHEET_PATH.replaceAll('\\', '/')) ?? [])
        await server.reloadModule(module)
    },
  }
}
