import { writeFile } from 'node:fs/promises'
import { resolve } from 'node:path'
import { renderArticlePassages } from '../../slidev/node/import-article-text.ts'
import { loadSlides } from '../../slidev/node/restore-deck.ts'
import { writeAtomically } from '../atomic-write.ts'
import { withPage } from '../shared-browser.ts'
import { setPdfCreator } from './creator-metadata.ts'

export interface NotesPdfOptions {
  /** Path of the deck. */
  entry: string
  /** Path of the PDF to write. */
  out: string
  language: string
  title: string
  paper: 'A4' | 'Letter'
}

const escapeText = (text: string) => text.replace(/&/g, '&amp;').replace(/</g, '&lt;')

/** Renders a deck's speaker notes as HTML. ▸ marks a click. */
export async function renderNotesPage({
  entry,
  language,
  title,
}: Pick<NotesPdfOptions, 'entry' | 'language' | 'title'>): Promise<string> {
  const slides = await loadSlides(entry)
  const sections = slides.map(({ title, note = '' }, index) => {
    const text = note.replace(/\[click(?::[^\]]*)?\]/g, '▸')
    const html = renderArticlePassages(text, [[1, text.split('\n').length]])
    return `<section><h2><span>${index + 1}</span> ${escapeText(title?.replaceAll('\u2060', '') ?? '')}</h2>${html}</section>`
  })
  return `<!DOCTYPE html>
<html lang="${language}">
<meta charset="utf-8">
<title>${escapeText(title)}</title>
<style>
body { margin: 0; font: 12.5pt/1.5 'Inter Variable', Inter, system-ui, sans-serif; orphans: 3; widows: 3 }
h1 { margin: 0 0 8mm; font-size: 20pt; line-height: 1.2 }
h2 { margin: 0 0 2mm; font-size: 14pt; line-height: 1.3; break-after: avoid }
h2 span { display: inline-block; min-width: 9mm; font-variant-numeric: tabular-nums }
section { margin: 0 0 7mm; padding: 3mm 0 0; border-top: 0.6pt solid }
:is(p, ul, ol, pre) { margin: 0 0 2.5mm }
pre { white-space: pre-wrap }
hr { width: 20mm; margin: 3mm 0; border: 0; border-top: 0.6pt solid #999 }
.katex-html { display: none }
</style>
<h1>${escapeText(title)}</h1>
${sections.join('\n')}
</html>`
}

/** Exports the speaker notes as a PDF, slide by slide. */
export async function printNotes(options: NotesPdfOptions): Promise<void> {
  await withPage({ javaScriptEnabled: false, offline: true }, async page => {
    await page.setContent(await renderNotesPage(options))
    const margin = { top: '16mm', right: '20mm', bottom: '18mm', left: '20mm' }
    const pdf = await page.pdf({
      format: options.paper,
      margin,
      tagged: true,
      outline: true,
      displayHeaderFooter: true,
      headerTemplate: '<i></i>',
      footerTemplate:
        '<p style="width: 100%; margin: 0 20mm; font: 9px sans-serif; text-align: right" class="pageNumber"></p>',
    })
    await writeAtomically(resolve(options.out), async draft => writeFile(draft, await setPdfCreator(pdf)))
  })
}
