import type { DeckLayout } from '../../layout/lay-out-deck.ts'
import type { ArticleMeta } from '../../model/article-meta.ts'
import type { Json } from '../../model/deck-config.ts'
import { findMovedSections, findRenamedSlides } from '../../layout/migrations/find-redirects.ts'
import { mergeBranding } from '../../model/branding.ts'
import { escapeTitle } from './escape.ts'

type Headmatter = Record<string, Json>

/** Creates the deck-wide Slidev settings. `configured` are those of the deck config. */
export function createHeadmatter(
  { slides, minutes, branding, context }: DeckLayout,
  configured?: Headmatter,
): Headmatter {
  const { article, language, structure, options } = context
  const movedSections = options.short ? {} : findMovedSections(structure, slides, article.meta.bareHeadings)
  const moved = { ...movedSections, ...findRenamedSlides(slides) }

  return {
    ...createDefaults(article.meta, language),
    ...branding,
    ...configured,
    ...(branding.look && { look: mergeBranding(configured?.look, branding.look) }),
    ...options.headmatter,
    ...(Object.keys(moved).length > 0 && { moved: Object.assign(moved, configured?.moved) }),
    duration: `${minutes}min`,
    slides: slides.length,
    totalMinutes: minutes,
  }
}

/** No third-party requests, no execution of article content, and no unused features in the build. */
function createDefaults(meta: ArticleMeta, language: string): Headmatter {
  return {
    theme: 'default',
    titleTemplate: '%s',
    ...(meta.description ? { info: escapeTitle(meta.description) } : {}),
    ...(meta.authors.length > 0 ? { author: meta.authors.join(', ') } : {}),
    ...(meta.tags.length > 0 ? { keywords: meta.tags.join(', ') } : {}),
    ...(meta.footer ? { footer: meta.footer } : {}),
    lang: language,
    htmlAttrs: { lang: language, ...(isRightToLeft(language) ? { dir: 'rtl' } : {}) },
    colorSchema: meta.look?.theme === 'night' ? 'dark' : 'auto',
    canvasWidth: 980,
    aspectRatio: '16/9',
    favicon: '/favicon.svg',
    fonts: { provider: 'none', sans: 'Inter Variable', mono: 'JetBrains Mono Variable' },
    transition: 'fade',
    selectable: true,
    preloadImages: false,
    monaco: false,
    twoslash: false,
    record: false,
    editor: false,
    mcp: false,
    contextMenu: 'dev',
    wakeLock: 'dev',
    // Only the presenter view has the toolbar. The audience just sees the drawing.
    drawings: { enabled: 'dev', persist: false, presenterOnly: true },
    ...meta.headmatter,
  }
}

function isRightToLeft(language: string): boolean {
  return /^(?:ar|fa|he|ur|ps|yi|dv|ckb|sd|ug)(?:-|$)/i.test(language)
}
