/** Decides whether the renderer can draw a deck. Only what the deck contains counts, not who wrote it. */
import type { SourceSlideInfo } from '@slidev/types'
import type { ComponentTag } from '#client/markdown'
import { inspectMarkdown } from '#client/markdown'
import extension from '#extension'
import { hasSlidevFiles, isLoadableUrl, isSupportedFrontmatter } from './supported-settings.ts'

const DIAGRAM_PROPS = ['alt', 'at', 'captions', 'highlight', 'name', 'numbered', 'steps']
const PLAIN_LANGUAGES = ['text', 'txt']
/** Shiki highlights them, but Slidev draws them. */
const DIAGRAM_LANGUAGES = ['mermaid', 'mmd']

async function isCodeLanguage(language: string): Promise<boolean> {
  if (PLAIN_LANGUAGES.includes(language)) return true

  const { bundledLanguages } = await import('shiki/langs')
  return Object.hasOwn(bundledLanguages, language) && !DIAGRAM_LANGUAGES.includes(language)
}

async function canDrawTag(tag: ComponentTag): Promise<boolean> {
  if (tag.name === 'Diagram') return tag.props.every(prop => DIAGRAM_PROPS.includes(prop))
  return (await extension.loadPrint?.())?.canDrawTag(tag) ?? false
}

/** Returns the component tags of a deck's visible slides, or undefined if the deck needs Slidev. */
export async function inspectDeck(sources: SourceSlideInfo[], folder: string): Promise<ComponentTag[] | undefined> {
  const frontmatters = sources.map(({ frontmatter }) => frontmatter)
  if (!isSupportedFrontmatter(frontmatters, folder) || hasSlidevFiles(folder)) return undefined

  const tags: ComponentTag[] = []
  for (const { content } of sources) {
    const needs = inspectMarkdown(content)
    if (!needs?.urls.every(url => isLoadableUrl(url, folder))) return undefined

    const checks = [...needs.languages.map(isCodeLanguage), ...needs.components.map(canDrawTag)]
    if ((await Promise.all(checks)).includes(false)) return undefined
    tags.push(...needs.components)
  }
  return tags
}
