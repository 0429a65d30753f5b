import type { View } from '#client/site'
import { createHash } from 'node:crypto'
import { getMessages } from '#client/messages'
import { renderIcon } from '#client/prerender'
import { COLOUR_SCHEME_KEY, HEADER_ID } from '#client/site'
import { escapeHtml } from './meta-tags.ts'
import { SITE_SCRIPT } from './site-paths.ts'

/** A page's place in its site. It says nothing about other lessons, so that a cached lesson stays valid. */
export interface SitePage {
  view: View
  language: string
  /** The site's root, relative to the page. */
  root: string
  /** The home page, relative to the root (`getHomePath`). */
  home: string
  /** As in `LessonContents`. Only a deck's pages have them. */
  lesson?: string
  folder?: string
}

export interface SiteHeader {
  /** For `<head>`: the inline styles, and the script that applies the colour scheme. */
  head: string
  /** For the start of `<body>`: the placeholder, and the script that fills it. */
  body: string
  /** Add it to the `script-src` of the page's Content Security Policy. */
  scriptHash: string
}

/** Runs before the first paint. `data-scheme` fixes a page's scheme, and the class `dark` is its default. */
export const COLOUR_SCHEME_SCRIPT =
  `((d,k,s)=>{try{s=localStorage[k]}catch{}` +
  `s=d.dataset.scheme??s;d.classList.add('js');d.classList.toggle('dark',s=='dark'||s!='light'&&` +
  `(d.classList.contains('dark')||matchMedia('(prefers-color-scheme: dark)').matches))})` +
  `(document.documentElement,'${COLOUR_SCHEME_KEY}')`

/** A page hides the header with the class `no-site-header` on `<html>`. */
const STYLE = `:root{--site-header:48px}
#${HEADER_ID}{position:sticky;z-index:25;top:0;display:var(--site-header-display,block);box-sizing:border-box;height:48px;border-bottom:1px solid var(--line);background:var(--paper);color:var(--ink);font:400 15px/24px var(--font-sans)}
#${HEADER_ID}>a{display:inline-flex;align-items:center;gap:8px;height:47px;padding:0 20px;color:inherit;font-weight:680;text-decoration:none}
@media (width<720px){#${HEADER_ID}>a{padding:0 13px}}
:root.no-site-header{--site-header:0px;--site-header-display:none}
@media print{:root{--site-header:0px;--site-header-display:none}}`

/** Returns the source that allows an inline script in a Content Security Policy. */
export function hashScript(script: string): string {
  return `'sha256-${createHash('sha256').update(script).digest('base64')}'`
}

/** Renders a header that has only a link to the home page. site.js fills in the rest. */
export function renderSiteHeader({ language, home, ...page }: SitePage): SiteHeader {
  const t = getMessages('site', language)
  const data = Object.entries(page).flatMap(([name, value]) =>
    value === undefined ? [] : [` data-${name}="${escapeHtml(value)}"`],
  )
  // Other pages paint without site.js. The home page waits for it, to show the right language and the progress at once.
  const loading = page.view === 'home' ? '' : ' async fetchpriority="low"'
  // The slides load it themselves, after the first slide (`loadSiteScript`).
  const script = page.view === 'slides' ? '' : `\n<script${loading} src="${page.root}${SITE_SCRIPT}"></script>`
  return {
    head: `<style>${STYLE}</style>\n<script>${COLOUR_SCHEME_SCRIPT}</script>`,
    body:
      `<div id="${HEADER_ID}" role="banner"${data.join('')}>` +
      `<a href="${page.root + home || './'}">${renderIcon('home')}${escapeHtml(t('home'))}</a></div>${script}`,
    scriptHash: hashScript(COLOUR_SCHEME_SCRIPT),
  }
}
