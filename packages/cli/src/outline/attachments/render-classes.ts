import type { LoadedArticle } from '../../deck/cited-article.ts'
import type { SheetTile } from '../../export/export-sheets.ts'
import type { Attachment } from './types.ts'
import { dirname, join } from 'node:path'
import { formatDrawing } from '#compiler/outline'
import { withPage } from '../../browser/shared-browser.ts'
import { renderSheet } from '../../export/export-sheets.ts'
import { compileDraft } from '../compile-draft.ts'
import { ONE_COLUMN } from './arrange-sheets.ts'
import { captureSlides } from './capture-slides.ts'
import { CLASS_SAMPLE } from './class-sample.ts'

const THEMES = [
  { theme: 'paper', label: 'theme: paper' },
  { theme: 'journal', label: 'theme: journal' },
  { theme: 'night', label: 'theme: night. Other dark slides are similar' },
]
/** It follows the cover. */
const SAMPLE_INDEX = 1

/** The sample is an outline of the article, so `focus` has the colour that the author has chosen. */
async function captureSample(article: LoadedArticle, theme: string): Promise<SheetTile['image']> {
  const outline = [
    `---\nsource: article.md\ntheme: ${theme}\n---`,
    '## Classes\n<!-- from: none -->',
    '![Classes](classes.drawing.svg)',
    formatDrawing('classes.drawing.svg', CLASS_SAMPLE),
  ]
  const output = join(dirname(article.path), 'classes.outline.md')
  const compiled = await compileDraft(outline.join('\n\n'), { article, output })

  const pages = await captureSlides(compiled, [SAMPLE_INDEX])
  return pages.get(SAMPLE_INDEX)![0]!
}

/** Renders the classes of drawings as slides, so that the image always has the current styles. */
export function renderClasses(article: LoadedArticle): Promise<Attachment> {
  return withPage({ offline: true }, async page => {
    const tiles: SheetTile[] = []
    for (const { theme, label } of THEMES) tiles.push({ label, image: await captureSample(article, theme) })

    return {
      name: 'classes.png',
      data: await renderSheet(page, tiles, ONE_COLUMN),
      description: "how a drawing's classes look in each theme. It is neither a slide nor part of the article",
    }
  })
}
