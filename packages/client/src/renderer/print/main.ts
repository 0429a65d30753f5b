import type { Component } from 'vue'
import type { PrintDeck } from './protocol.ts'
import { camelize, capitalize, createApp, h, ref } from 'vue'
/** A print view with the same DOM as Slidev's. It is built once, and loads any deck as data. */
import extension from '#extension/print'
import { addDrawing } from '../../drawing-registry.ts'
import { markSlideError } from '../../shared/mark-slide-error.ts'
import { SLIDEV_SELECTORS } from '../../shared/slidev-internals.ts'
import { SLIDEV_ELEMENTS_KEY } from '../../slide/useSlidevElements.ts'
import { providePrintClient } from './print-client.ts'
import { PROGRESS_MESSAGE, STATE_ATTRIBUTE } from './protocol.ts'
import { waitForPaint, waitUntilSettled } from './wait-until-settled.ts'
// In the order in which Slidev loads them.
import '../slidev-base.css'
import './print.css'
import '../../slidev/styles/index.ts'
import 'virtual:uno.css'

const COMPONENT_FILES = {
  ...import.meta.glob<Component>('../../diagram/Diagram.vue', { import: 'default' }),
  ...extension.components,
}

/** Slides are added in batches, so that a long export can report its progress. */
const BATCH_SIZE = 30

const reportProgress = (slides: number) => console.debug(`${PROGRESS_MESSAGE} ${slides}`)

function isFileOfTag(path: string, name: string): boolean {
  const stem = path.slice(path.lastIndexOf('/') + 1, path.lastIndexOf('.'))
  return capitalize(camelize(stem)) === name
}

async function loadComponents(names: string[]): Promise<Record<string, Component>> {
  const entries = names.map(async name => [
    `podium-${name.toLowerCase()}`,
    await Object.entries(COMPONENT_FILES).find(([path]) => isFileOfTag(path, name))![1](),
  ])
  return Object.fromEntries(await Promise.all(entries))
}

function applyHeadmatter({ title, slides, brandingCss }: PrintDeck): void {
  const { htmlAttrs = {}, colorSchema = 'auto' } = slides[0]!.frontmatter
  const html = document.documentElement
  document.title = title
  for (const [name, value] of Object.entries(htmlAttrs as object)) html.setAttribute(name, value)
  const isDark = colorSchema === 'auto' ? matchMedia('(prefers-color-scheme: dark)').matches : colorSchema === 'dark'
  html.classList.add(isDark ? 'dark' : 'light')
  document.head.append(Object.assign(document.createElement('style'), { textContent: brandingCss }))
}

/** Each font that arrives after the first layout repeats it, which is slow for formulas. */
async function preloadMathFonts({ slides }: PrintDeck): Promise<void> {
  if (!slides.some(({ parts }) => Object.values(parts).some(html => html.includes('class="katex"')))) return
  const faces = [...document.fonts].filter(({ family }) => /^"?KaTeX_(?:Main|Math|Size|AMS|Caligraphic)/.test(family))
  // The default text is a space, which every subset has.
  await Promise.allSettled([...faces.map(face => face.load()), document.fonts.load('1em "Inter Variable"', 'a')])
}

async function renderDeck(): Promise<void> {
  // The layouts are imported last, so that their styles come after the shared ones.
  const [deck, { default: PrintSlide }] = await Promise.all([
    fetch('./deck.json').then(response => response.json() as Promise<PrintDeck>),
    import('./PrintSlide.vue'),
  ])
  const [components] = await Promise.all([
    loadComponents(deck.components),
    extension.registerScenes?.(deck.scenes),
    preloadMathFonts(deck),
  ])
  const withClicks = new URLSearchParams(location.search).get('print') === 'clicks'
  Object.entries(deck.drawings).forEach(([name, svg]) => addDrawing(name, svg))
  applyHeadmatter(deck)
  providePrintClient(deck, withClicks)
  const count = ref(BATCH_SIZE)
  const renderSlides = () =>
    deck.slides.slice(0, count.value).map((slide, i) => h(PrintSlide, { slide, no: i + 1, components, withClicks }))
  const app = createApp(() => h('div', { id: 'page-root' }, h('div', { id: 'print-content' }, renderSlides())))
  // A production build of Vue would only log the error, and the slide would be printed incomplete.
  app.config.errorHandler = (error, instance) => {
    void markSlideError(error, instance)
    reportError(error)
  }
  app.provide(SLIDEV_ELEMENTS_KEY, SLIDEV_SELECTORS).mount('#app')
  for (; count.value < deck.slides.length; count.value += BATCH_SIZE) {
    await waitForPaint()
    reportProgress(count.value)
  }
  await waitUntilSettled()
  reportProgress(deck.slides.length)
}

renderDeck().then(
  () => document.documentElement.setAttribute(STATE_ATTRIBUTE, 'ready'),
  error => {
    reportError(error)
    document.documentElement.setAttribute(STATE_ATTRIBUTE, 'failed')
  },
)
