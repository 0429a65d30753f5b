/** Renders a recording as one self-contained, printable HTML file. Without JavaScript, it lists all steps. */
import type { RecordingCue } from '#live/recording'
import type { Exclusions } from '#live/recording-file'
import type { SceneFrame } from '#scenes/frames'
import type { StepDrawing } from '#scenes/shapes'
import { readFile } from 'node:fs/promises'
import { createRequire } from 'node:module'
import { UserError } from '#base/errors'
import { escapeHtml, getStandaloneColourCss } from '#cli/markup'
import { readMessages } from '#client/catalogs'
import { resolveLanguage } from '#client/messages'
import { createTranslator } from '#client/translate'
import { collectAssetRequests, compile, decodeArticle } from '#compiler'
import { toPlainText } from '#compiler/source'
import { drawPortraitScene, drawScene } from '#components/draw'
import { buildRecordingSteps, removeMessages } from '#live/recording'
import { SCENE_SIZE } from '#scenes/size'
import { assertNoBlockingWarnings } from '../../deck/assert-no-blocking-warnings.ts'

const require = createRequire(import.meta.url)
const FONT_PATH = require.resolve('@fontsource-variable/inter/files/inter-latin-wght-normal.woff2')

const RE_HEADING_ATTRIBUTES = /\{[#.:][^{}]*\}\s*$/

interface RecordingNarration {
  without?: Exclusions
  cues?: readonly RecordingCue[]
  title?: string
  language?: string
}

/**
 * Reads the narration from the first directive in the article that names the recording.
 * @throws UserError if there is none, or the article may leak
 */
export async function readNarration(article: string, file: string, allowLeaks?: boolean): Promise<RecordingNarration> {
  const source = decodeArticle(await readFile(article), article)
  const { requests, language } = collectAssetRequests(source, article)
  const directive = requests.find(
    ({ config }) => config.scene === 'cluster-story' && (config.input as { file?: string } | undefined)?.file === file,
  )
  // Only the compiled deck tells whether the recording is shown.
  const markup = '<PublicRecording />'
  const illustrations = new Map(directive && [[directive.key, { markup }]])
  const { publicBlocks, text, warnings } = compile(source, { file: article, illustrations })
  if (!directive || !text.includes(markup))
    throw new UserError(`--captions: ${article} has no <!-- slide: recording ${file} --> directive`)
  assertNoBlockingWarnings(warnings, allowLeaks)

  const heading = publicBlocks.findLast(({ block, first }) => block.type === 'heading' && first <= directive.line)
  const title = heading && toPlainText([heading.block]).replace(RE_HEADING_ATTRIBUTES, '').trim()
  return {
    ...(directive.config.input as unknown as RecordingNarration),
    ...(title && { title }),
    ...(language && { language }),
  }
}

const STYLE = `
:root { color-scheme: light dark }
body { margin: 0 auto; max-width: 1000px; padding: 12px 16px; background: var(--paper); color: var(--ink); font: 500 18px/1.4 Inter, sans-serif }
h1 { margin: 0; font-size: 28px; line-height: 1.2; text-wrap: balance }
h1 + p { margin: 4px 0 16px; color: var(--ink-soft) }
svg { display: block; width: 100%; font: 500 18px Inter, sans-serif; fill: var(--ink); letter-spacing: -.01em }
figure { margin: 0 0 16px; break-inside: avoid }
figcaption { min-height: 3em; padding-top: 8px }
.portrait { display: none }
@media screen and (max-width: 640px) { .wide { display: none } .portrait { display: block } }
time { color: var(--ink-soft) }
nav { display: none; gap: 12px; align-items: center }
nav input { flex: 1 }
nav button { min-width: 88px; min-height: 44px; font: inherit }
.one nav { display: flex }
.one figure:not(.now) { display: none }
@media print { .one figure:not(.now), figure { display: block } .one nav { display: none } body { columns: 2; font-size: 11px } }`

const SCRIPT = `
const all = [...document.querySelectorAll('figure')], range = document.querySelector('input'), place = document.querySelector('output'), play = document.querySelector('button')
let timer
const go = (step) => {
  range.value = step
  all.forEach((figure, at) => figure.classList.toggle('now', at === +range.value))
  place.textContent = +range.value + 1 + ' / ' + all.length
}
const stop = () => { clearInterval(timer); timer = 0; play.textContent = '▶' }
document.body.classList.add('one')
range.oninput = () => { stop(); go(range.value) }
play.onclick = () => {
  if (timer)
    return stop()
  play.textContent = '❚❚'
  timer = setInterval(() => +range.value < all.length - 1 ? go(+range.value + 1) : stop(), 1300)
}
onkeydown = ({ key, target }) => {
  const way = { ArrowRight: 1, ArrowLeft: -1 }[key]
  if (way && target !== range) { stop(); go(+range.value + way) }
}
go(0)`

/** @throws UserError if the text isn't a recording */
export async function renderRecordingPage(
  text: string,
  { without = [], cues = [], title, language = 'en' }: RecordingNarration,
): Promise<string> {
  const { head, steps, at } = buildRecordingSteps(text, without)
  const shown = cues.length
    ? cues.map(([line, words], index) => ({ ...(index ? at(line) : removeMessages(at(line))), summary: words }))
    : steps
  const uiLanguage = resolveLanguage(language)
  const translate = createTranslator(uiLanguage, readMessages(uiLanguage))
  const frames = shown.map(
    ({ content, summary, at = 0 }, index): SceneFrame =>
      ({
        index,
        time: at,
        caption: { key: 'scenes.cluster-story.captions.said', params: { text: summary } },
        ...content,
      }) as SceneFrame,
  )
  // Parts shared between steps are defined once.
  const parts = new Map<string, number>()
  const getPartId = (marks: string) => parts.get(marks) ?? parts.set(marks, parts.size).get(marks)!
  const formatTime = (index: number) =>
    new Date(Date.parse(head.began) + (shown[index]!.at ?? 0)).toISOString().slice(11, 21)
  const renderStep = (
    { parts, lines, caption, altText }: StepDrawing,
    shape: 'wide' | 'portrait',
    [width, height]: readonly [number, number],
  ) => {
    const used = parts.map(({ marks }) => `<use href="#p${getPartId(marks)}"/>`).join('')
    return (
      `<svg class="${shape}" viewBox="-6 -6 ${width + 12} ${height + 12}" role="img" ` +
      `aria-label="${escapeHtml(altText || caption)}">${used}${lines.map(({ marks }) => marks).join('')}</svg>`
    )
  }
  const portrait = drawPortraitScene(frames, translate)
  const figures = drawScene(frames, translate).map(
    (drawing, index) =>
      `<figure>${renderStep(drawing, 'wide', [SCENE_SIZE.width, 372])}` +
      `${renderStep(portrait.drawings[index]!, 'portrait', portrait.size)}<figcaption>` +
      `<time>${formatTime(index)}</time> ${escapeHtml(drawing.caption)}</figcaption></figure>`,
  )
  const from = translate({
    key: `scenes.cluster-story.${head.blind ? 'blind' : 'simplified'}`,
    params: { date: head.began.slice(0, 16).replace('T', ' '), left: 0 },
  })
  const heading = escapeHtml(title ?? head.home)
  const defined = [...parts].map(([marks, id]) => `<g id="p${id}">${marks}</g>`).join('')
  return `<!doctype html>
<html lang="${uiLanguage}"><meta charset="utf-8"><meta name="viewport" content="width=device-width">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'; script-src 'unsafe-inline'; font-src data:">
<title>${heading}</title>
<style>@font-face { font-family: Inter; font-weight: 100 900; src: url(data:font/woff2;base64,${await readFile(FONT_PATH, 'base64')}) }
${await getStandaloneColourCss()}${STYLE}</style>
<svg width="0" height="0" style="position: absolute"><defs>${defined}</defs></svg>
<h1>${heading}</h1>
<p>${escapeHtml(from.replace(/\.$/, ' UTC.'))}</p>
${figures.join('\n')}
<nav><button type="button">▶</button><input type="range" min="0" max="${figures.length - 1}" value="0" aria-label="${heading}"><output></output></nav>
<script>{${SCRIPT}}</script>
</html>
`
}
