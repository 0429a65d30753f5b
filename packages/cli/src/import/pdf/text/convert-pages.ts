/** Converts the text and figures of a PDF's pages to Markdown. */
import type { RootContent } from 'mdast'
import type { ImportTarget } from '#formats/documents'
import type { PdfPage, TextRun } from '../pages/types.ts'
import type { Dehyphenator } from './convert-lines.ts'
import type { Bookmark, CoverFields, PdfHints, TextPage, Typography } from './types.ts'
import { createDehyphenator, guessLanguage } from '#compiler/prose'
import { formatFrontmatter, serializeShown } from '#formats/mdast'
import { buildLines, getLines } from './build-lines.ts'
import { buildSlides, isPresentation, removeOverlays } from './build-slides.ts'
import { convertBlocks, createDirective } from './convert-blocks.ts'
import { convertInline } from './convert-lines.ts'
import { extractFootnotes } from './extract-footnotes.ts'
import { findHeadings } from './find-headings.ts'
import { groupBlocks } from './group-blocks.ts'
import { removeRunningLines } from './remove-running-lines.ts'
import { measureTypography } from './typography.ts'

interface Content {
  nodes: RootContent[]
  fields?: CoverFields
}

const RUN_OMISSIONS: [description: string, applies: (run: TextRun) => boolean][] = [
  ['text that the page may not show, now in a hidden range', run => run.isUncertain && !run.isRotated],
  ['rotated text', run => run.isRotated],
  ['symbols that have no text, now \uFFFD', run => run.text.includes('\uFFFD')],
  ['right-to-left text, whose order may be wrong', run => /[\p{Script=Arabic}\p{Script=Hebrew}]/u.test(run.text)],
]

function reportPages(pages: PdfPage[], target: ImportTarget): void {
  for (const { number, runs, figures } of pages) {
    const textless = figures.length > 0 ? 'pages that are only images' : 'pages without visible content'
    if (runs.length === 0) target.reportOmission(textless, number)

    for (const [description, applies] of RUN_OMISSIONS) {
      if (runs.some(applies)) target.reportOmission(description, number)
    }
  }
}

/**
 * A monospace font doesn't mean code in a typewritten document. Uncertain text is never code either, because code
 * can't be escaped and could end its hidden range. Colour marks nothing if much of the text has it.
 */
function markProseFonts(pages: PdfPage[]): PdfPage[] {
  const runs = pages.flatMap(page => page.runs)
  const getShare = (applies: (run: TextRun) => boolean) => runs.filter(applies).length / runs.length
  const isTypewritten = getShare(run => run.font.isMonospace) > 0.9 && getShare(run => /[={}]/.test(run.text)) < 0.1
  const isColorRare = getShare(run => Boolean(run.isColored)) < 0.4
  const markRun = (run: TextRun): TextRun => ({
    ...run,
    font: isTypewritten || run.isUncertain ? { ...run.font, isMonospace: false } : run.font,
    isColored: run.isColored && isColorRare,
  })

  return pages.map(page => ({ ...page, runs: page.runs.map(markRun) }))
}

function convertSlides(pages: TextPage[], typography: Typography, dehyphenate: Dehyphenator): Content {
  const { slides, fields } = buildSlides(pages, typography)
  const nodes = slides.flatMap((blocks, index) => {
    const needsBreak = index > 0 && blocks[0]!.type !== 'heading'
    return [...(needsBreak ? [createDirective('break')] : []), ...convertBlocks(blocks, dehyphenate)]
  })

  return { nodes, fields }
}

function convertArticle(
  pages: TextPage[],
  typography: Typography,
  dehyphenate: Dehyphenator,
  bookmarks: Bookmark[],
): Content {
  const items = pages.flatMap(page => page.items)
  const { blocks, author } = findHeadings(groupBlocks(items, typography), typography.bodySize, bookmarks)

  return { nodes: convertBlocks(blocks, dehyphenate), fields: { author } }
}

export function convertPages(pdfPages: PdfPage[], { bookmarks, isHyphenated }: PdfHints, target: ImportTarget): string {
  reportPages(pdfPages, target)

  const wholePages = markProseFonts(pdfPages).map(buildLines)
  const croppedSlide = pdfPages.flatMap(page => page.figures).find(figure => figure.kind === 'slide')
  const typography = measureTypography(wholePages.flatMap(getLines), croppedSlide?.bodySize)
  const { bodySize } = typography
  const isSlides = isPresentation(wholePages, bodySize)

  const bodies = removeRunningLines(wholePages, { bodySize, isSlides }, target)
  const pages = isSlides ? removeOverlays(bodies, target) : bodies
  const footnotes = extractFootnotes(pages, bodySize)

  const prose = pages.flatMap(getLines).filter(line => !line.isCode)
  for (const [index, line] of prose.entries()) {
    if (line.hasGap && prose[index + 1]?.hasGap)
      target.reportOmission('text in columns, which may be misaligned', line.page)
  }

  const dehyphenate = createDehyphenator(prose, isHyphenated)
  const { nodes, fields } = isSlides
    ? convertSlides(pages, typography, dehyphenate)
    : convertArticle(pages, typography, dehyphenate, bookmarks)
  const definitions = footnotes.map(({ identifier, lines }): RootContent => {
    const children = convertInline(lines, dehyphenate)
    return { type: 'footnoteDefinition', identifier, children: [{ type: 'paragraph', children }] }
  })

  const frontmatter = formatFrontmatter({
    ...fields,
    lang: guessLanguage(prose.map(line => line.text).join(' ')),
    density: isSlides ? 'slides' : undefined,
    // Without headings, the result would be read as text that was pasted from a PDF.
    dialect: nodes.some(node => node.type === 'heading') ? undefined : 'gfm',
  })
  return frontmatter + serializeShown([...nodes, ...definitions])
}
