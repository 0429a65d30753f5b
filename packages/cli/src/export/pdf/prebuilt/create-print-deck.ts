import type { SourceSlideInfo } from '@slidev/types'
import type { PrintDeck } from '#client/slidev'
import type { BrandingConfig } from '#client/themes'
import { readFile } from 'node:fs/promises'
import { workingDirectory } from '#base/paths'
import extension from '#extension'
import { borrowCaptions } from '../../../slidev/borrow-captions.ts'
import { buildBrandingCss } from '../../../slidev/branding-plugin.ts'
import { findDrawingFiles } from '../../../slidev/drawing-imports.ts'
import { inspectDeck } from './inspect-deck.ts'
import { renderSlidesWithCache } from './slide-cache.ts'
import { isLoadableUrl } from './supported-settings.ts'

async function readDrawings(markup: string, folder: string, language?: string): Promise<PrintDeck['drawings']> {
  const files = findDrawingFiles(markup, folder, language)
  return Object.fromEntries(
    await Promise.all(files.map(async ({ name, file }) => [name, await readFile(file, 'utf8')])),
  )
}

/** Returns undefined if the print page can't load one of its fonts. */
function buildPrintCss(look: BrandingConfig, folder: string): string | undefined {
  const urls: string[] = []
  const css = buildBrandingCss(look, folder, url => {
    urls.push(url)
    return url
  })
  return urls.every(url => isLoadableUrl(url, folder)) ? css : undefined
}

/** Returns the visible slides with their tags and styles, or undefined if the deck needs Slidev. */
export async function inspectPrintDeck(parsed: SourceSlideInfo[], folder: string) {
  // The print page takes the headmatter from its first slide, so a deck that hides that one is left to Slidev.
  const sources = parsed.filter(({ frontmatter }, index) => index === 0 || !(frontmatter.hide || frontmatter.disabled))

  const { look } = sources[0]!.frontmatter
  const tags = await inspectDeck(sources, folder)
  const brandingCss = look ? buildPrintCss(look, folder) : ''
  return tags && brandingCss !== undefined ? { sources, tags, brandingCss } : undefined
}

/**
 * Converts a deck to data for the print page, without its hidden slides and its notes.
 * @param parsed the deck's slides
 * @param folder the deck's folder
 * @returns undefined if the deck needs Slidev
 */
export async function createPrintDeck(parsed: SourceSlideInfo[], folder: string): Promise<PrintDeck | undefined> {
  const inspected = await inspectPrintDeck(parsed, folder)
  if (!inspected) return undefined

  const { sources, tags, brandingCss } = inspected
  const { htmlAttrs } = sources[0]!.frontmatter
  for (const { frontmatter, content } of sources) borrowCaptions(content, frontmatter, htmlAttrs?.lang)

  const components = [...new Set(tags.map(({ name }) => name))]
  const markup = tags.map(({ source }) => source).join('\n')
  const hooks = components.some(name => name !== 'Diagram') ? await extension.loadPrint?.() : undefined
  return {
    title: sources[0]!.title ?? '',
    slides: await renderSlidesWithCache(workingDirectory, sources),
    components,
    drawings: await readDrawings(markup, folder, htmlAttrs?.lang),
    scenes: (await hooks?.loadScenes(markup, htmlAttrs?.lang)) ?? [],
    brandingCss,
  }
}
