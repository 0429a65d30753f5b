import type { Language } from '#client/translate'
import { mkdir, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { escapeHtml } from '#cli/markup'
import { getLocalizedPageName, PLAYGROUND_FOLDER, writeServiceWorker } from '#cli/site'
import { getMessages, languages } from '#client/messages'

const STYLE = `
:root { color-scheme: light dark; font: 18px/1.5 system-ui, sans-serif; }
main { max-width: 36em; margin: 0 auto; padding: 24px; }
section + section { margin-top: 2em; border-top: 1px solid GrayText; }
h1, h2 { margin: 1em 0 .5em; font-size: 1.5em; line-height: 1.2; }
code { white-space: nowrap; }
`

function renderSection(language: Language, index: number): string {
  const t = getMessages('no-playground', language)
  const heading = index === 0 ? 'h1' : 'h2'
  return `<section lang="${language}">
<${heading}>${escapeHtml(t('title'))}</${heading}>
<p>${escapeHtml(t('rebuild'))} <code>podium build --playground</code></p>
<p>${escapeHtml(t('keep-link'))}</p>
<p><a href="../">${escapeHtml(t('home'))}</a></p>
</section>`
}

/** It doesn't redirect, because the URL's fragment may be a visitor's saved cluster. */
function renderPlaceholder(language: Language): string {
  return `<!DOCTYPE html>
<html lang="${language}">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'; img-src data:">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="robots" content="noindex">
<title>${escapeHtml(getMessages('no-playground', language)('title'))}</title>
<link rel="icon" href="data:,">
<style>${STYLE}</style>
</head>
<body>
<main>
${[...new Set([language, ...languages])].map(renderSection).join('\n')}
</main>
</body>
</html>
`
}

/** Fills `play/` with a notice in every language, so that links to the playground don't end in a 404. */
export async function writePlaygroundPlaceholder(site: string, defaultLanguage: Language): Promise<void> {
  const folder = join(site, PLAYGROUND_FOLDER)
  await mkdir(folder, { recursive: true })
  await writeFile(join(folder, 'index.html'), renderPlaceholder(defaultLanguage))
  for (const language of languages)
    await writeFile(join(folder, getLocalizedPageName(language)), renderPlaceholder(language))
  // Replaces the worker of an earlier build in returning browsers, which frees the cached simulator.
  await writeServiceWorker(folder)
}
