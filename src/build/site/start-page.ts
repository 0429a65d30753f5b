import type { SiteHooks } from '../../extension.ts'
import type { DeckReading } from '../reading-view/prepare-from-deck.ts'
import { copyFile, readdir, readFile, stat, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { editorFileName } from '../../editor/start-single-file-editor.ts'
import { rethrowUnlessSystemError } from '../../errors.ts'
import { readMessages } from '../../locales/read.ts'
import { knownLanguage, translator } from '../../locales/translate.ts'
import { escapeHtml, renderMetaTags } from '../meta-tags.ts'
import { getReadingMinutes, SHARE_IMAGE } from '../reading-view/page.ts'
import { renderStepSvg } from '../reading-view/scene-svg.ts'
import { projectRoot } from '../run-command.ts'
import { EDITOR_FOLDER, getLocalizedPageName, PLAYGROUND_FOLDER } from './site-paths.ts'

/** Shows the language chosen last, falling back to the browser's, then English, then the first deck's. */
const SCRIPT = `
const parts = [...document.querySelectorAll('main[lang]')]
const find = tag => tag && parts.find(({ lang }) => lang.split('-')[0] === tag.toLowerCase().split('-')[0])
const kept = () => { try { return localStorage.getItem('podium-language') } catch {} }
function show(part) {
  parts.forEach(each => each.hidden = each !== part)
  document.documentElement.lang = part.lang
  document.title = part.dataset.title
}
show(find(kept()) ?? navigator.languages.map(find).find(Boolean) ?? find('en') ?? parts[0])
addEventListener('click', ({ target }) => {
  const wanted = target.closest('[data-language]')?.dataset.language
  if (!wanted)
    return
  try { localStorage.setItem('podium-language', wanted) } catch {}
  show(find(wanted))
})
if (location.protocol === 'file:')
  document.querySelectorAll('main a').forEach((link) => {
    link.href = link.href.replace(/${EDITOR_FOLDER}\\/(?=\\?)/, '${editorFileName}').replace(/\\/$/, '/index.html')
  })
`

const STYLE = `
:root { color-scheme: light dark; font: 18px/26px Inter, system-ui, sans-serif; }
body { margin: 0; background: var(--paper); color: var(--ink); }
main { max-width: 1160px; margin: 0 auto; padding: 40px 24px 60px; }
main + main { border-top: 1px solid var(--line); }
[hidden] { display: none; }
header { display: flex; flex-wrap: wrap; justify-content: space-between; align-items: baseline; gap: 0 32px; margin-bottom: 32px; }
h1 { margin: 0; font-size: clamp(32px, 5vw, 50px); line-height: 1.1; letter-spacing: -.035em; text-wrap: balance; }
header p { width: 100%; margin: 8px 0 0; color: var(--ink-soft); font-size: 20px; }
button { min-height: 44px; padding: 0 2px; border: 0; background: none; color: inherit; font: 620 17px Inter, system-ui, sans-serif; text-decoration: underline 1.5px var(--line-strong); text-underline-offset: 5px; cursor: pointer; }
ul { display: grid; gap: 32px 40px; margin: 0; padding: 0; list-style: none; }
.own { margin: 44px 0 0; font-size: 20px; }
.own a { display: inline; }
.own b { font-size: inherit; letter-spacing: 0; }
a { display: grid; gap: 4px; color: inherit; text-decoration: none; }
a b { font-size: 26px; line-height: 34px; letter-spacing: -.02em; text-decoration: underline 1.5px var(--line-strong); text-underline-offset: 6px; }
a:hover b { text-decoration-color: var(--ink); }
:focus-visible { outline: 3px solid var(--actor-kube-apiserver); outline-offset: 6px; border-radius: 4px; }
a span { color: var(--ink-soft); }
.card { display: block; overflow: hidden; margin-bottom: 8px; border: 1px solid var(--line-strong); border-radius: 6px; padding: 18px; color: var(--ink); font-weight: 560; }
.card strong { display: block; margin-bottom: 6px; font-size: 25px; line-height: 30px; letter-spacing: -.02em; }
.card svg, .card img { display: block; width: 100%; height: auto; margin-top: 14px; fill: var(--ink); font: 500 18px Inter, system-ui, sans-serif; }
.card .night { margin: -18px; width: calc(100% + 36px); background: var(--paper); }
.typed { display: block; margin: 12px -18px -18px; padding: 12px 18px; background: #1a1f26; color: #fff; font: 16px ui-monospace, monospace; }
@media (max-width: 640px) { .wide { display: none; } }
@media (min-width: 641px) { .portrait { display: none; } }
@media (min-width: 820px) {
  ul { grid-template-columns: 6fr 5fr; }
  li:first-child { grid-row: span 2; }
  li:first-child b { font-size: 34px; line-height: 44px; }
}
`

export function getLanguageName(language: string): string {
  const name = new Intl.DisplayNames([language], { type: 'language' }).of(language) ?? language
  return name.charAt(0).toLocaleUpperCase(language) + name.slice(1)
}

/** A deck as the start page lists it. */
export interface DeckListing {
  /** BCP 47 tag such as `en`. Also the folder name. */
  language: string
  /** The title on the cover slide. */
  title: string
}

/** Renders a link with an image, a name and a summary. */
function renderEntry(url: string, image: string, name: string, summary: string): string {
  return `<li><a href="${url}">${image}<b>${escapeHtml(name)}</b><span>${escapeHtml(summary)}</span></a></li>`
}

/** Renders one step of the given slide's scene, or of the first scene that has this step. */
function renderScenePreview(
  { context: { scenes }, reading }: DeckReading,
  slideId: string | undefined,
  step: number,
  viewBox?: string,
): string | undefined {
  const found = [...scenes].find(
    ([slide, { isQuestion, scene }]) => !isQuestion && (slideId ? slide === slideId : scene.steps.length > step),
  )
  if (!found) return undefined
  const [id, { scene }] = found
  const renderSvg = (animation: typeof scene.wide, viewBox?: string) => {
    const svg = renderStepSvg(animation, Math.min(step, scene.steps.length - 1)).replace(
      / role="img"/,
      ' aria-hidden="true"',
    )
    return viewBox ? svg.replace(/viewBox="[^"]*" width="\d+" height="\d+"/, `viewBox="${viewBox}"`) : svg
  }
  const { title = '', leadHtml = '' } = slideId ? {} : (reading.passages.find(passage => passage.id === id) ?? {})
  const heading = title && `<strong>${escapeHtml(title)}</strong>${leadHtml.replace(/<\/?(?:p|a)\b[^>]*>/g, '')}`
  // On a phone the whole scene would be too small, so it is cropped to the top, where the action is.
  return viewBox
    ? `${heading}${renderSvg(scene.wide, viewBox)}`
    : `${heading}<span class="wide">${renderSvg(scene.wide)}</span>` +
        `<span class="portrait">${renderSvg(scene.portrait, `0 0 ${scene.portrait.size[0]} 150`)}</span>`
}

function renderLanguageSection(
  { language, title }: DeckListing,
  reading: DeckReading | undefined,
  others: readonly DeckListing[],
  countExercises: StartPageOptions['countExercises'],
): string {
  const uiLanguage = knownLanguage(language)
  const translate = translator(uiLanguage, readMessages(uiLanguage))
  const formatMessage = (key: string, params = {}) => translate({ key: `start.${key}`, params })
  const renderCard = (content: string) => `<span class="card">${content}</span>`
  // Only the talk's night scene works as a card.
  const art = reading?.context.cover
  const cover =
    art && /^<svg class="[^"]*\bnight\b/.test(art)
      ? art
      : `<img src="${language}/cover.png" alt="" width="1225" height="690">`
  const description = reading?.reading.meta.description
  const read =
    reading &&
    renderEntry(
      `${language}/read/`,
      renderCard(renderScenePreview(reading, undefined, 3) ?? `<strong>${escapeHtml(title)}</strong>`),
      formatMessage('read'),
      formatMessage('read-what', { minutes: getReadingMinutes(reading.reading) }),
    )
  const cluster =
    reading &&
    (renderScenePreview(reading, 'node-lost', 4, '270 56 598 156') ?? renderScenePreview(reading, undefined, 3))
  const choices = others
    .map(
      other =>
        `<button type="button" data-language="${other.language}" ` +
        `lang="${other.language}">${escapeHtml(getLanguageName(other.language))}</button>`,
    )
    .join(' ')
  const toCluster = renderEntry(
    `${PLAYGROUND_FOLDER}/${getLocalizedPageName(uiLanguage)}#tasks`,
    renderCard(`${cluster ?? ''}<span class="typed">$ stop node-2</span>`),
    formatMessage('cluster', { count: countExercises?.(uiLanguage) ?? 0 }),
    formatMessage('cluster-what'),
  )
  return `<main lang="${language}" data-title="${escapeHtml(formatMessage('title', { title }))}">
<header><h1>${escapeHtml(title)}</h1><div>${choices}</div>${description ? `<p>${escapeHtml(description)}</p>` : ''}</header>
<ul>
${read ?? ''}
${renderEntry(`${language}/`, renderCard(cover), formatMessage('slides'), formatMessage('slides-what'))}
${countExercises ? toCluster : ''}
</ul>
<p class="own">${escapeHtml(formatMessage('own'))} <a href="${EDITOR_FOLDER}/?lang=${uiLanguage}"><b>${escapeHtml(formatMessage('desk'))}</b></a></p>
</main>`
}

interface StartPageOptions {
  /** The site's public URL. */
  url?: string
  /** Without it, the site has no playground. */
  countExercises?: SiteHooks['countExercises']
}

/** Renders the start page, with up to three entries per language. Without JavaScript, all languages are shown. */
export function renderStartPage(
  decks: readonly DeckListing[],
  readings: readonly (DeckReading | undefined)[] = [],
  { url = './', countExercises }: StartPageOptions = {},
): string {
  const description = readings
    .map(reading => reading?.reading.meta.description ?? '')
    .filter(Boolean)
    .join(' · ')
  const title = decks.map(deck => deck.title).join(' · ')
  return `<!DOCTYPE html>
<html lang="${decks[0]!.language}">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="default-src 'self'; style-src 'self' 'unsafe-inline'">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${escapeHtml(title)}</title>
${renderMetaTags({ title, description, image: `${url}${SHARE_IMAGE}` })}
<link rel="icon" href="favicon.svg">
<link rel="stylesheet" href="start.css">
<script defer src="start.js"></script>
</head>
<body>
${decks
  .map((deck, index) =>
    renderLanguageSection(
      deck,
      readings[index],
      decks.filter(other => other !== deck),
      countExercises,
    ),
  )
  .join('\n')}
</body>
</html>
`
}

/** The slides' colour tokens, switched by `prefers-color-scheme`. */
async function readColourCss(): Promise<string> {
  const css = await readFile(join(projectRoot, 'src/styles/tokens.css'), 'utf8')
  return css.replace(
    /\.night,\s*html\.dark \{([\s\S]*?)\n\}/,
    '.night {$1}\n@media (prefers-color-scheme: dark) { :root {$1} }',
  )
}

/** Reuses the font subset of the reading view. */
async function createFontFace(folder: string, language: string): Promise<string> {
  const assets = `${language}/read/assets`
  const names = (await readdir(join(folder, assets)).catch(error => rethrowUnlessSystemError(error) ?? [])).filter(
    name => /^inter-.*normal.*\.woff2$/.test(name),
  )
  const [largest] = (
    await Promise.all(names.map(async name => ({ name, size: (await stat(join(folder, assets, name))).size })))
  ).sort((a, b) => b.size - a.size)
  return largest
    ? '@font-face { font-family: Inter; font-weight: 400 720; font-display: swap; ' +
        `src: url(${assets}/${largest.name}) format('woff2') }\n`
    : ''
}

/** Writes the start page and the favicon next to the decks' folders. */
export async function writeStartPage(
  folder: string,
  decks: readonly DeckListing[],
  readings: readonly (DeckReading | undefined)[],
  options?: StartPageOptions,
): Promise<void> {
  await writeFile(join(folder, 'index.html'), renderStartPage(decks, readings, options))
  await writeFile(
    join(folder, 'start.css'),
    (await createFontFace(folder, decks[0]!.language)) + (await readColourCss()) + STYLE,
  )
  await writeFile(join(folder, 'start.js'), SCRIPT.trimStart())
  await copyFile(join(projectRoot, 'public/favicon.svg'), join(folder, 'favicon.svg'))
}
