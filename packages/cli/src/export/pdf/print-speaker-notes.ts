import type { PageClicks } from '../page-clicks.ts'
import type { NotesDocument, SlideNotes } from './arrange-notes-pages.ts'
import type { PrintViewOptions } from './export-pdf.ts'
import { writeFile } from 'node:fs/promises'
import { resolve } from 'node:path'
import { getCountedLayout, getPageCounter } from '#client/text'
import { splitNotes } from '#formats/read-slides'
import { withPrintTimeout } from '../../browser/timeout.ts'
import { writeAtomically } from '../../safe-write/atomic-write.ts'
import { withIsolatedTmpdir } from '../../safe-write/temporary-folder.ts'
import { renderArticlePassages } from '../../slidev/render-article-passages.ts'
import { loadSlides } from '../../slidev/restore-deck.ts'
import { readPageClicks } from '../page-clicks.ts'
import { addAltTexts } from './add-alt-texts.ts'
import { arrangeNotesPages } from './arrange-notes-pages.ts'
import { setPdfCreator } from './creator-metadata.ts'
import { withPrintView } from './export-pdf.ts'
import { preloadPdfLibraries } from './preload-pdf-libraries.ts'
import { replaceVariableFonts } from './replace-variable-fonts.ts'

export type NotesPdfOptions = PrintViewOptions & Omit<NotesDocument, 'slides'>

const RE_STEP_MARKER = /▸\d+(?= )/g

/** A slide opens at step 1, so its first click leads to step 2. */
const formatStepMarker = (click: number) => `▸${click + 1} `

function renderMarkdown(text: string): string {
  return renderArticlePassages(text, [[1, text.split('\n').length]])
}

/** Renders the speaker notes of each printed page as HTML. */
export async function renderNotes(entry: string, getClicks: PageClicks): Promise<SlideNotes[]> {
  const slides = await loadSlides(entry)
  const layouts = slides.map(({ frontmatter }) => getCountedLayout(frontmatter))

  return slides.flatMap(slide => {
    const { index, title = '', note = '' } = slide
    const clicks = getClicks(slide)
    if (clicks.length === 0) return []

    const { pages, background } = splitNotes(note, clicks, formatStepMarker)
    return {
      slide: index + 1,
      number: getPageCounter(layouts, index + 1).number,
      title: title.replaceAll('\u2060', ''),
      pages: pages.map(text => renderMarkdown(text).replace(RE_STEP_MARKER, '<b class="notes-click">$&</b>')),
      background: renderMarkdown(background),
    }
  })
}

async function printPages({ title, paper, ...options }: NotesPdfOptions): Promise<Uint8Array> {
  return withPrintView({ ...options, dark: false }, async view => {
    const { page, assertNoFailures } = view
    const slides = await renderNotes(options.entry, await readPageClicks(view, options))

    await arrangeNotesPages(page, { title, paper, slides })
    await addAltTexts(page)
    await replaceVariableFonts(page)

    preloadPdfLibraries()
    const pdf = await withPrintTimeout(
      page.pdf({ tagged: true, outline: true, preferCSSPageSize: true, printBackground: true }),
    )
    assertNoFailures()
    return setPdfCreator(pdf)
  })
}

/** Exports a PDF with each slide's picture above its speaker notes. */
export async function printNotes(options: NotesPdfOptions): Promise<void> {
  await writeAtomically(resolve(options.out), draft =>
    withIsolatedTmpdir(async () => writeFile(draft, await printPages(options))),
  )
}
