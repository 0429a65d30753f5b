import type { BootOptions } from './boot-script.ts'
import type { SitePage } from './render-site-header.ts'
import { readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { parseSync } from '@slidev/parser'
import { minifySync } from 'rolldown/utils'
import { resolveProjectPath } from '#base/paths'
import { getMessages } from '#client/messages'
import { getPdfName } from '#client/site'
import { runBootScript } from './boot-script.ts'
import { renderDownload, renderMetaTags } from './meta-tags.ts'
import { prerender } from './prerender.ts'
import { hashScript, renderSiteHeader } from './render-site-header.ts'
import { replaceBlockedStorage } from './replace-blocked-storage.ts'

/** Allows the site's own files, and the inline styles that Vue and Shiki write. */
function createCsp(script: string, headerScriptHash: string): string {
  return [
    "default-src 'self'",
    // Vite inlines a small video or sound.
    "media-src 'self' data:",
    `script-src 'self' ${headerScriptHash} ${hashScript(script)}`,
    "style-src 'self' 'unsafe-inline'",
    "img-src 'self' data: blob:",
    "font-src 'self' data:",
    "object-src 'none'",
    "base-uri 'self'",
  ].join('; ')
}

export interface FirstPageOptions {
  page: SitePage
  /** The deck's PDF, relative to the page. */
  pdf?: string
  /** The page's public URL, needed for the link preview image. */
  address?: string
}

function renderFallbackMessage(
  reason: 'no-scripts' | 'from-disk',
  { page, pdf }: FirstPageOptions,
  title: string,
): string {
  const t = getMessages('first-page', page.language)
  const link = pdf ? ` <a href="${pdf}"${renderDownload(getPdfName(title))}>${t('read-pdf')}</a>` : ''
  return `<p class="prerendered-words">${t(reason)}${link}</p>`
}

/** A browser prints only the current slide. The boot script writes out the link's full URL. */
function renderPrintHint({ page, pdf }: FirstPageOptions): string {
  const t = getMessages('first-page', page.language)
  return pdf ? `<p id="print-hint">${t('print-pdf')} <a href="${pdf}">${pdf}</a></p>` : ''
}

/**
 * Inlines the prerendered first slide into a built deck's index.html. It is shown until Slidev has loaded.
 * @param folder the output of Slidev's build
 * @param slidesMd path of the deck
 */
export async function writeFirstPage(folder: string, slidesMd: string, options: FirstPageOptions): Promise<void> {
  const [cover] = parseSync(await readFile(slidesMd, 'utf8'), slidesMd).slides
  const { routeAlias, colorSchema = 'auto', info, author } = cover!.frontmatter
  const title = cover!.title ?? ''
  const {
    element,
    style,
    files,
    screenshot: picture,
  } = await prerender(folder, `<noscript>${renderFallbackMessage('no-scripts', options, title)}</noscript>`)
  await writeFile(join(folder, 'cover.png'), picture)

  const bootOptions = JSON.stringify({
    name: String(routeAlias ?? 1),
    fromDisk: renderFallbackMessage('from-disk', options, title),
  } satisfies BootOptions)
  const { code: script } = minifySync(
    'before-slidev.js',
    `(${replaceBlockedStorage})();(${runBootScript})(${bootOptions})`,
  )
  const header = renderSiteHeader(options.page)
  const frame = await readFile(resolveProjectPath('packages/client/src/styles/prerendered.css'), 'utf8')
  const toPlainText = (text: unknown) => (typeof text === 'string' ? text.replaceAll('\u2060', '') : undefined)
  const html = await readFile(join(folder, 'index.html'), 'utf8')
  // Slidev's scripts and styles move after the slide, so they don't block it.
  const sheets = html.match(/<link rel="stylesheet"[^>]*>/g) ?? []
  const fonts = files
    .filter(file => file.endsWith('.woff2'))
    .map(file => `<link rel="preload" as="font" type="font/woff2" crossorigin href="./${file}">`)
  const entry = html.match(/<script type="module"[^>]*><\/script>/g) ?? []
  const modules = files
    .filter(file => file.endsWith('.js') && !entry.some(script => script.includes(file)))
    .map(file => `<link rel="modulepreload" crossorigin href="./${file}">`)
  const stripped = html
    .replaceAll(
      /\s*<(?:link rel="(?:stylesheet|modulepreload)"|script)[^>]*>(?:<\/script>)?|\s*<meta (?:name="(?:description|author|keywords)"|property="og:[^"]*")[^>]*>/g,
      '',
    )
    .replace(
      '<meta charset="utf-8">',
      tag => `${tag}\n<meta http-equiv="Content-Security-Policy" content="${createCsp(script, header.scriptHash)}">`,
    )
    .replace('<html', tag => (['dark', 'light'].includes(colorSchema) ? `${tag} data-scheme="${colorSchema}"` : tag))
    .replace('</body>', tag => renderPrintHint(options) + tag)
    .replace('</head>', () => {
      const metaTags = renderMetaTags({
        title: toPlainText(cover!.title)!,
        description: toPlainText(info),
        author: toPlainText(author),
        image: `${options.address ?? './'}cover.png`,
      })
      return `${metaTags}
${header.head}
<style>${style}\n${frame}</style>
<script>${script}</script>
</head>`
    })
    .replace(
      /<body>\s*/,
      tag => `${tag}${header.body}\n${element}\n${[...modules, ...entry, ...sheets, ...fonts].join('\n')}\n`,
    )
  await writeFile(join(folder, 'index.html'), stripped)
}
