import { getMessages, resolveLanguage } from '#client/messages'
import { renderIcon } from '#client/prerender'
import { escapeHtml } from './meta-tags.ts'
import { COLOUR_SCHEME_SCRIPT, hashScript } from './render-site-header.ts'
import { SITE_SCRIPT } from './site-paths.ts'

export interface NotFoundPageOptions {
  /** The site's title and main language. */
  title: string
  language: string
  /** The site's public URL, if known. */
  address?: string
  /** The home page, relative to the site's root. */
  home: string
  style: string
  /** Starts in dark mode, whatever the system's setting. */
  isDark?: boolean
}

/**
 * A host shows the page at any depth, and a site can be under any path, so its root is the nearest folder that has
 * site.js. Some hosts answer a missing script with a page.
 */
const FIND_HOME_SCRIPT = `(async link => {
  const segments = location.pathname.split('/')
  while (segments.pop() !== undefined && segments.length > 0) {
    const root = location.origin + segments.join('/') + '/'
    const response = await fetch(root + '${SITE_SCRIPT}', { method: 'HEAD' }).catch(() => {})
    if (response?.ok && !response.headers.get('content-type')?.includes('html'))
      return link.href = root + link.dataset.home
  }
})(document.links[0])`

/** A link to the same URL wouldn't reload a page whose URL has a fragment. */
const RETRY_SCRIPT = `ononline = document.querySelector('button').onclick = () => location.reload()`

type ErrorPageOptions = Omit<NotFoundPageOptions, 'address' | 'home'>

interface ErrorContent {
  /** Its messages are under this key. */
  kind: 'not-found' | 'offline'
  /** HTML for the large sign in the panel, and for the links below the text. */
  sign: string
  actions: string
  script: string
}

/** The page loads no file, because it can't know where they are, or can't reach them. */
function renderErrorPage(options: ErrorPageOptions, { kind, sign, actions, script }: ErrorContent): string {
  const { title, language, style, isDark } = options
  const t = getMessages('site', language)
  const heading = t(`${kind}.title`)
  const scripts = [COLOUR_SCHEME_SCRIPT, script].map(hashScript).join(' ')

  return `<!DOCTYPE html>
<html lang="${resolveLanguage(language)}"${isDark ? ' class="dark"' : ''}>
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; script-src ${scripts}; connect-src 'self'; style-src 'unsafe-inline'; img-src data:">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="robots" content="noindex">
<title>${escapeHtml(`${heading} · ${title}`)}</title>
<link rel="icon" href="data:,">
<style>${style}</style>
<script>${COLOUR_SCHEME_SCRIPT}</script>
</head>
<body>
<header><p><bdi lang="${escapeHtml(language)}">${escapeHtml(title)}</bdi></p><p class="status">${sign}</p></header>
<main>
<h1>${escapeHtml(heading)}</h1>
<p>${escapeHtml(t(`${kind}.text`))}</p>
${actions}
</main>
<script>${script}</script>
</body>
</html>
`
}

function renderHomeLabel(language: string): string {
  return escapeHtml(getMessages('site', language)('not-found.home')) + renderIcon('arrow')
}

/** Renders 404.html. */
export function renderNotFoundPage(options: NotFoundPageOptions): string {
  const { language, address, home } = options
  const root = address ? new URL(address).pathname : '/'
  const actions = `<a href="${escapeHtml(root + home)}" data-home="${home}">${renderHomeLabel(language)}</a>`

  return renderErrorPage(options, { kind: 'not-found', sign: '404', actions, script: FIND_HOME_SCRIPT })
}

/** Renders what a service worker shows for a page that it hasn't saved. It reveals the link if it has the home page. */
export function renderOfflinePage(options: ErrorPageOptions): string {
  const retry = escapeHtml(getMessages('site', options.language)('offline.retry'))
  const actions = `<a hidden>${renderHomeLabel(options.language)}</a>\n<button type="button">${retry}</button>`

  return renderErrorPage(options, { kind: 'offline', sign: renderIcon('offline'), actions, script: RETRY_SCRIPT })
}
