import { createApp, h, nextTick } from 'vue'
import { PRINTS_VERSIONS_KEY } from '#client/slide'
import { collectStyles, createStandaloneHtml, inlineMedia } from '#client/standalone'
import { article, isChanged, saveTarget, sourceArchive } from './article-state.ts'
import { finishEdits } from './edits/edit-queue.ts'
import SlideCanvas from './SlideCanvas.vue'
import { deck, isPrinting } from './slidev-client.ts'

export function download(name: string, blob: Blob): void {
  const url = URL.createObjectURL(blob)
  Object.assign(document.createElement('a'), { href: url, download: name }).click()
  setTimeout(() => URL.revokeObjectURL(url), 60_000)
}

/** Zips the article with the files it came with, so that the editor can open it again. */
async function createArchive({ path, files, unreadFiles }: NonNullable<typeof sourceArchive.value>): Promise<Blob> {
  const { zipSync } = await import('fflate')
  const all = [...unreadFiles, ...files, { path, bytes: new TextEncoder().encode(article.text) }]
  const zip = zipSync(Object.fromEntries(all.map(({ path, bytes }) => [path, bytes])))
  return new Blob([zip as BlobPart], { type: 'application/zip' })
}

/** Saves the article as a download, which never overwrites its file. */
export async function downloadArticle(): Promise<void> {
  const { text } = article
  const name = sourceArchive.value ? article.name.replace(/\.\w+$/, '.zip') : article.name
  download(
    name,
    sourceArchive.value ? await createArchive(sourceArchive.value) : new Blob([text], { type: 'text/markdown' }),
  )
  Object.assign(article, { saved: text, download: name, saveError: undefined })
}

async function writeArticle(): Promise<void> {
  const { text } = article
  const target = saveTarget.value
  try {
    if (!target) return await downloadArticle()
    if (isChanged.value) await target.write(text)
    // Another article may have been opened while the browser asked for permission.
    if (saveTarget.value === target) Object.assign(article, { saved: text, saveError: undefined })
  } catch (error) {
    article.saveError = (error as Error).message
  }
}

let lastSave = Promise.resolve()

/** Writes the article to its file, or downloads it. Saves are queued, so one isn't mistaken for an outside change. */
export function saveArticle(): Promise<void> {
  return (lastSave = lastSave.then(finishEdits).then(writeArticle))
}

/** Selectors of the editor's own UI, which slides don't need. */
const RE_EDITOR_SELECTOR = /^\.(?:web-editor|bar|opened|thumb|sheet|empty|stage|notes-window)\b/

/**
 * Renders all slides off screen, with images inlined. `read` also receives their CSS, with fonts inlined. A page's ID
 * starts with the number of its slide.
 */
export async function withPrintedSlides<T>(
  read: (container: HTMLElement, css: string) => Promise<T>,
  { printsVersions = false } = {},
): Promise<T> {
  const { slides } = deck.value!
  isPrinting.value = true
  const container = document.createElement('div')
  container.className = 'print is-being-read'
  document.body.append(container)
  const app = createApp({
    render: () => slides.map((slide, i) => h(SlideCanvas, { id: `${i + 1}-page`, slide, no: i + 1, as: 'print' })),
  })
  // The editor's own slides are in the same document.
  app.config.idPrefix = 'saved'
  try {
    app.provide(PRINTS_VERSIONS_KEY, printsVersions).mount(container)
    await nextTick()
    // Forces layout, which starts loading the fonts that only these slides use.
    container.getBoundingClientRect()
    await document.fonts.ready
    await inlineMedia(container)
    await Promise.allSettled(Array.from(container.querySelectorAll('img'), image => image.decode()))
    return await read(container, await collectStyles(RE_EDITOR_SELECTOR))
  } finally {
    app.unmount()
    container.remove()
    isPrinting.value = false
  }
}

/** Downloads the slides as one self-contained HTML file, with styles, fonts and images inlined. */
export async function saveSlides(): Promise<void> {
  const { title, language } = deck.value!
  const page = await withPrintedSlides(async ({ children }, css) => {
    const pages = Array.from(children, (element, index) => ({ element, slide: index + 1 }))
    return createStandaloneHtml(pages, { title, language, css })
  })
  download(`${article.name.replace(/\.\w+$/, '')}.html`, new Blob([page], { type: 'text/html' }))
}
