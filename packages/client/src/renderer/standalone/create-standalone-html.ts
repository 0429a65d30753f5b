/** Writes rendered slides as one HTML file, for `podium export` and the web editor. Runs in the browser. */
import { PLAYER_SCRIPT, PLAYER_STYLE } from './player.ts'

export interface StandalonePage {
  /** 980 × 552 pixels, with its media inlined. */
  element: Element
  /** One-based. A slide has one page for each click. */
  slide: number
}

export interface StandaloneOptions {
  title: string
  language: string
  /** From `collectStyles`. */
  css: string
  /** The classes of `<html>`, which select the colour scheme. */
  rootClass?: string
}

/** Identifies an exported file, which a later export may replace. */
export const GENERATOR_TAG = '<meta name="generator" content="Podium">'

const escapeText = (text: string) => text.replaceAll(/[&<"]/g, character => `&#${character.charCodeAt(0)};`)

/** A custom slide may have shadow roots, such as Slidev's own Mermaid diagrams. */
function serialize(root: Element): string {
  const iterator = document.createNodeIterator(root, NodeFilter.SHOW_COMMENT)
  for (let comment = iterator.nextNode(); comment; comment = iterator.nextNode()) (comment as Comment).remove()
  const shadowRoots = [...root.querySelectorAll('*')].flatMap(({ shadowRoot }) => shadowRoot ?? [])
  if (shadowRoots.length === 0) return root.outerHTML
  const parent = document.createElement('div')
  parent.append(root)
  return parent.getHTML({ shadowRoots })
}

/** Stores each file once, where it appears last. The player copies it to the other pages. */
function shareMedia(pages: readonly StandalonePage[]): void {
  const ids = new Map<string, number>()
  for (const { element } of pages.toReversed()) {
    for (const media of element.querySelectorAll(':is(img, video, audio)[src], .svg-drawing image')) {
      const name = media.matches('image') ? 'href' : 'src'
      const url = media.getAttribute(name)!
      if (ids.has(url)) media.removeAttribute(name)
      else ids.set(url, ids.size)
      media.setAttribute('data-media', String(ids.get(url)))
      media.removeAttribute('autoplay')
      media.toggleAttribute('controls', media.matches('video, audio'))
    }
  }
}

/** Changes the pages' elements. */
export function createStandaloneHtml(
  pages: readonly StandalonePage[],
  { title, language, css, rootClass = '' }: StandaloneOptions,
): string {
  shareMedia(pages)
  const sections = pages.map(({ element, slide }, index) => {
    // Print skips a partial page, so one whose drawing is about to lose or move a part doesn't count as such.
    const isPartial = pages[index + 1]?.slide === slide && !element.querySelector('.svg-drawing[data-printed]')
    const classes = `podium-page${isPartial ? ' is-partial' : ''}`
    return `<section class="${classes}" data-slide="${slide}">${serialize(element)}</section>`
  })
  const direction = document.dir === 'rtl' ? ' dir="rtl"' : ''
  return `<!doctype html>
<html lang="${escapeText(language)}" class="${escapeText(rootClass)}"${direction}>
<meta charset="utf-8">
${GENERATOR_TAG}
<meta name="viewport" content="width=device-width">
<title>${escapeText(title)}</title>
<link rel="icon" href="data:,">
<style>${css.replaceAll('</', '<\\/')}${PLAYER_STYLE}</style>
<body>${sections.join('\n')}
<script>{${PLAYER_SCRIPT}}</script>
`
}
