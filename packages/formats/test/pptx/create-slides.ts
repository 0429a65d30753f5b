import type { PptxSlide, TextParagraph, TextRun, TextShape } from '../../src/pptx/types.ts'
import { Buffer } from 'node:buffer'
import { createPptx } from '../../src/pptx/create-pptx.ts'
import { readPptx } from './read-pptx.ts'

export const BOX = { x: 56, y: 112, width: 868, height: 100 }
export const THEME = {
  font: 'Georgia',
  background: 'FBFAF7',
  text: '1A1C20',
  mutedText: '53565D',
  surface: 'F2F0EA',
  accents: ['A4123F'],
}
export const PNG = Buffer.from(
  'iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNk+M9QDwADhgGAWjR9awAAAABJRU5ErkJggg==',
  'base64',
)

export const createRun = (text: string, options?: Partial<TextRun>): TextRun => ({
  text,
  size: 22,
  color: THEME.text,
  ...options,
})
export const createParagraph = (text: string, options?: Partial<TextParagraph>) => ({
  runs: [createRun(text)],
  ...options,
})
export const createText = (role: TextShape['role'], ...paragraphs: TextParagraph[]): TextShape => ({
  type: 'text',
  role,
  box: BOX,
  paragraphs,
})
export const createSlide = (...shapes: PptxSlide['shapes']): PptxSlide => ({
  kind: 'content',
  background: THEME.background,
  shapes,
})
export const createFile = (...slides: PptxSlide[]) =>
  createPptx({ title: 'Ponds & lakes', language: 'fr', theme: THEME, slides })
export const roundTrip = (...slides: PptxSlide[]) => readPptx(createFile(...slides))
