import type { ArticleMeta } from '../../model/article-meta.ts'
import type { Json } from '../../model/deck-config.ts'
import { escapeTitle } from './escape.ts'

/**
 * Creates the deck-wide Slidev settings: no third-party requests, no execution of article content, and no unused
 * features in the build.
 */
export function createHeadmatter(meta: ArticleMeta, language: string): { [key: string]: Json } {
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
