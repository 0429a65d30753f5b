/** Estimates where text is drawn, because a file stores only its frame. */
import type { Element } from '@xmldom/xmldom'
import type { Point } from '#base/geometry'
import type { Box } from '../../pptx/types.ts'
import type { SourceParagraph, TextRun } from './read-paragraphs.ts'
import { measureText } from '#base/text-width'
import { getCenter, rotatePoint } from '../../pptx/boxes.ts'
import { findChild, getChildren } from '../office/xml.ts'
import { readFont, readInherited } from './read-paragraphs.ts'
import { EMU_PER_POINT, findInherited } from './read-shapes.ts'

const LINE_HEIGHT = 1.2
/** Widths relative to the font that `measureText` knows. */
const NARROW_WIDTH = 0.84
const NORMAL_WIDTH = 0.92
const RE_NARROW_FONT = /calibri|times|garamond|narrow|condensed|gill sans|tw cen|corbel|candara/i
const TAB_WIDTH = 72
const RE_WORD_OR_SPACE = /[\s\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}]|[^\s\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}]+/gu
const ALIGNMENTS: Record<string, number> = { ctr: 0.5, r: 1, b: 1 }

export interface TextFrame {
  paragraphs: SourceParagraph[]
  /** Before the rotation. */
  box: Box
  rotation: number
  /** `a:bodyPr` or `a:tcPr`, in order of priority. */
  properties: (Element | undefined)[]
  themeFont: string
}

/** A point in the middle of a line. They are about one em apart. */
export interface TextSample {
  run: TextRun
  point: Point
}

function readLength(sources: (Element | undefined)[], name: string, fallback: number): number {
  return Number(readInherited(sources, name) ?? fallback * EMU_PER_POINT) / EMU_PER_POINT || 0
}

/** Spacing is in points, or a share of the line. */
function readSpacing({ sources }: SourceParagraph, name: string, line: number): number | undefined {
  const [spacing] = getChildren(findInherited(sources, name))
  const value = Number(spacing?.getAttribute('val'))
  if (Number.isNaN(value)) return undefined
  return spacing?.localName === 'spcPts' ? value / 100 : (line * value) / 100_000
}

/** Returns the samples of each line, with their distances from its start. */
function wrapLines({ runs }: SourceParagraph, width: number, scale: number, themeFont: string) {
  const lines = [{ width: 0, samples: [] as { run: TextRun; x: number }[] }]
  for (const run of runs) {
    const font = readFont(run, 'a:latin').replace(/^(?:\+.*)?$/, themeFont)
    const size = run.size * scale
    const stretch = RE_NARROW_FONT.test(font) ? NARROW_WIDTH : NORMAL_WIDTH

    for (const [word] of run.text.matchAll(RE_WORD_OR_SPACE)) {
      const isSpace = word.trim() === ''
      const start = lines.at(-1)!.width
      const length = word === '\t' ? TAB_WIDTH - (start % TAB_WIDTH) : measureText(word, size * stretch, 400)
      if (word === '\n' || (!isSpace && start > 0 && start + length > width)) lines.push({ width: 0, samples: [] })
      if (word === '\n') continue

      const line = lines.at(-1)!
      const count = isSpace ? 0 : Math.ceil(length / size) || 1
      for (let index = 0; index < count; index++)
        line.samples.push({ run, x: line.width + (length * (index + 0.5)) / count })
      line.width += length
    }
  }
  return lines
}

/** `error` scales the text, to try what a wider or narrower font would do. */
export function estimateText(frame: TextFrame, error = 1): { samples: TextSample[]; height: number } {
  const { box, properties } = frame
  const readInset = (names: string[], fallback: number) =>
    readLength(properties, names.find(name => readInherited(properties, name)) ?? '', fallback)
  const left = readInset(['lIns', 'marL'], 7.2)
  const top = readInset(['tIns', 'marT'], 3.6)
  const width = box.width - left - readInset(['rIns', 'marR'], 7.2)
  const verticalInsets = top + readInset(['bIns', 'marB'], 3.6)

  const autofit = findChild(properties[0], 'a:normAutofit')
  const scale = (error * Number(autofit?.getAttribute('fontScale') || 100_000)) / 100_000
  const spacingScale = 1 - Number(autofit?.getAttribute('lnSpcReduction') || 0) / 100_000
  const wraps = readInherited(properties, 'wrap') !== 'none'
  const columnCount = Number(readInherited(properties, 'numCol')) || 1

  const placed: { run: TextRun; x: number; y: number }[] = []
  let height = 0
  for (const paragraph of frame.paragraphs) {
    const single = paragraph.size * scale * LINE_HEIGHT
    const lineHeight = spacingScale * (readSpacing(paragraph, 'a:lnSpc', single) ?? single)
    const margin = readLength(paragraph.sources, 'marL', 0)
    const lineWidth = width / columnCount - margin
    const alignment = ALIGNMENTS[readInherited(paragraph.sources, 'algn') ?? ''] ?? 0
    if (height > 0) height += readSpacing(paragraph, 'a:spcBef', single) ?? 0

    for (const line of wrapLines(paragraph, wraps ? lineWidth : Infinity, scale, frame.themeFont)) {
      const start = box.x + left + margin + alignment * (lineWidth - line.width)
      for (const { run, x } of line.samples) placed.push({ run, x: start + x, y: height + lineHeight / 2 })
      height += lineHeight
    }
    height += readSpacing(paragraph, 'a:spcAft', single) ?? 0
  }

  // PowerPoint has fitted the text to its frame, or the frame to its text, with the real fonts.
  const room = Math.max(1, box.height - verticalInsets)
  const fit = findInherited(properties, 'a:normAutofit') ?? findChild(properties[0], 'a:spAutoFit')
  const squeeze = fit && !findChild(properties[0], 'a:noAutofit') ? Math.min(1, (room * columnCount) / height) : 1
  const anchor = ALIGNMENTS[readInherited(properties, 'anchor') ?? ''] ?? 0
  const startY = box.y + top + (columnCount > 1 ? 0 : anchor * (room - height * squeeze))
  const [centerX, centerY] = getCenter(box)

  const samples = placed.map(({ run, x, y }): TextSample => {
    const column = Math.min(columnCount - 1, Math.floor((y * squeeze) / room))
    const offset: Point = [x + (column * width) / columnCount - centerX, startY + y * squeeze - column * room - centerY]
    const [turnedX, turnedY] = rotatePoint(offset, frame.rotation)
    return { run, point: [centerX + turnedX, centerY + turnedY] }
  })
  return { samples, height: height + verticalInsets }
}
