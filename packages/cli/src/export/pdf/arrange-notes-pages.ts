import type { Page } from 'playwright-core'
import { SLIDEV_SELECTORS } from '#client/slidev'
import { ANSWER_SUFFIX } from '#formats/read-slides'
import { fillNotesPages } from './fill-notes-pages.ts'

export interface SlideNotes {
  /** One-based. */
  slide: number
  /** As in its footer, where an appendix has A1, A2… */
  number: string
  title: string
  /** HTML for each of its printed pages. */
  pages: string[]
  /** HTML that belongs to no page. */
  background: string
}

export interface NotesDocument {
  title: string
  paper: 'A4' | 'Letter'
  slides: SlideNotes[]
}

/** The paper without its margins, in mm. The height is 2 mm short, because print may round differently. */
const TEXT_AREAS = { A4: { width: 170, height: 261 }, Letter: { width: 175.9, height: 243.4 } }

/** A picture is at most as wide as the text on A4. A slide's several pages are half as wide: beside their notes, or two in a row. */
const STYLE = `
@page {
  margin: 16mm 20mm 18mm;
  @bottom-right { content: counter(page); font: 9pt 'Inter Variable', sans-serif; color: #000 }
}
.notes-text, .notes-text :where(:not(math, math *)) { all: revert }
.notes-text { font: 11.5pt/1.45 'Inter Variable', Inter, system-ui, sans-serif; color: #000; overflow-wrap: anywhere }
.notes-text :is(p, ul, ol, pre, table, blockquote) { margin-block: 0 2.5mm; orphans: 3; widows: 3 }
.notes-text :is(code, pre) { font: 10pt/1.45 'JetBrains Mono Variable', monospace; white-space: pre-wrap }
.notes-text :is(th, td) { padding: 0.5mm 2mm; text-align: start; overflow-wrap: normal }
.notes-text hr { width: 20mm; margin: 3mm 0; border: 0; border-top: 0.6pt solid #999 }
.notes-text hr:last-child { display: none }
.notes-text .katex .katex-mathml { all: revert }
.notes-text .katex .katex-html { display: none }
.notes-text .notes-click { padding: 0 1.2mm; border: 0.6pt solid #000; border-radius: 1mm; font-size: 9.5pt }
h1.notes-text { margin: 0 0 5mm; font-size: 20pt; font-weight: 700; line-height: 1.2 }
h2.notes-text { margin: 0 0 2.5mm; font-size: 13pt; font-weight: 700; line-height: 1.3; break-after: avoid }
h2.notes-text .notes-number { margin-inline-end: 2mm; color: #555 }

/* Positioned like the slides, so that the PDF has all text in reading order. */
h1.notes-text, .notes-slide > * { position: relative }
.notes-slide { margin-bottom: 4mm; padding-top: 2.5mm; border-top: 0.6pt solid #000; break-inside: avoid }
.notes-pictures { --scale: var(--fitted-scale, 0.648); margin-bottom: 3mm; line-height: 0 }
/* A picture keeps the start of its notes, whose first paragraph may be only their time. */
.notes-pictures + :not(:empty), .notes-pictures + * > :nth-child(2) { break-before: avoid }
.notes-pictures:has(> :nth-child(2)) { --scale: 0.32 }
.notes-step { --scale: 0.32; display: grid; grid-template-columns: auto minmax(0, 1fr); gap: 3mm; margin-bottom: 2mm; break-inside: avoid }
.notes-step:has([id$='${ANSWER_SUFFIX}']) { break-before: avoid }
.notes-picture {
  display: inline-block; margin: 0 0 1mm; margin-inline-end: 1mm; vertical-align: top; contain: size layout paint;
  box-sizing: content-box; border: 0.6pt solid #999; width: calc(980px * var(--scale)); height: calc(552px * var(--scale));
}
.notes-picture > * {
  position: absolute !important; top: 0; left: 0; transform: scale(var(--scale)) !important; transform-origin: 0 0;
}`

/** Runs in the page. */
function arrange({ title, slides, printed }: NotesDocument & { printed: string }): void {
  const { colorScheme } = getComputedStyle(document.body)

  function createElement(tagName: string, className: string, ...children: (Node | string)[]): HTMLElement {
    const element = Object.assign(document.createElement(tagName), { className })
    element.append(...children)
    return element
  }

  /** The slide shows the images and diagrams, so their sources are left out. A template loads nothing. */
  function createNotes(html: string): HTMLElement {
    const template = Object.assign(document.createElement('template'), { innerHTML: html })
    const { content } = template
    for (const summary of content.querySelectorAll('details > summary'))
      if (summary.textContent === 'Mermaid') summary.parentElement!.remove()
    for (const details of content.querySelectorAll('details')) details.open = true
    for (const media of content.querySelectorAll('img, video, audio, iframe'))
      media.replaceWith(media.getAttribute('alt') ?? media.ariaLabel ?? '')
    for (const link of content.querySelectorAll('a:not([href^="http"], [href^="mailto:"])'))
      link.removeAttribute('href')

    return Object.assign(createElement('div', 'notes-text', content), { dir: document.dir })
  }

  function createPicture(container: HTMLElement): HTMLElement {
    container.style.colorScheme = colorScheme
    container.style.setProperty('break-after', 'auto', 'important')
    // The outline names each slide once.
    for (const heading of container.querySelectorAll('h1, h2, h3, h4, h5, h6')) heading.role = 'paragraph'
    return createElement('div', 'notes-picture', container)
  }

  /** Each page goes beside its own notes, unless only one has any. */
  function createBody(pictures: HTMLElement[], { pages, background }: SlideNotes): HTMLElement[] {
    if (pages.filter(Boolean).length < 2)
      return [createElement('div', 'notes-pictures', ...pictures), createNotes(pages.join('') + background)]

    const steps = pictures.map((picture, index) =>
      createElement('div', 'notes-step', picture, createNotes(pages[index]!)),
    )
    return [...steps, createNotes(background)]
  }

  const containers = [...document.querySelectorAll<HTMLElement>(printed)]
  const parent = containers[0]!.parentElement!

  const sheet = createElement('div', 'notes-pages', createElement('h1', 'notes-text', title))
  parent.append(sheet)
  for (const notes of slides) {
    const { slide, number, title } = notes
    const pictures = containers.filter(({ id }) => Number.parseInt(id) === slide).map(createPicture)
    const heading = createElement('h2', 'notes-text', createElement('span', 'notes-number', `${number} `), title)
    sheet.append(createElement('section', 'notes-slide', heading, ...createBody(pictures, notes)))
  }

  const paperStyle = { display: 'block', width: 'auto', height: 'auto', overflow: 'visible', background: 'none' }
  for (let ancestor: HTMLElement | null = parent; ancestor; ancestor = ancestor.parentElement) {
    for (const [name, value] of Object.entries(paperStyle)) ancestor.style.setProperty(name, value, 'important')
    ancestor.style.colorScheme = 'light'
  }
}

/** Turns the print view into pages of notes. The slides are only scaled, so their text and lines stay as they are. */
export async function arrangeNotesPages(page: Page, notes: NotesDocument): Promise<void> {
  await page.evaluate(arrange, { ...notes, printed: SLIDEV_SELECTORS.printed })

  // Slidev sets its page size in the body, and the last rule wins.
  const style = await page.addStyleTag({ content: `@page { size: ${notes.paper} }${STYLE}` })
  await style.evaluate(element => void document.body.append(element))
  await page.evaluate(async () => {
    // The layout starts loading the fonts that only the notes use.
    document.body.getBoundingClientRect()
    await document.fonts.ready
  })

  await fillNotesPages(page, TEXT_AREAS[notes.paper])
}
