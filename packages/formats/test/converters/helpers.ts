import type { WordParts } from './word-document.ts'
import { spawnSync } from 'node:child_process'
import { parseSync } from '@slidev/parser'
import { strFromU8, strToU8 } from 'fflate'
import { compile } from '#compiler'
import { unpack } from '../../src/converters/unpack.ts'
import { createWordDocument } from './word-document.ts'

export const hasPandoc = spawnSync('pandoc', ['--version']).status === 0

/** Leaves an image whole. Cropping needs the canvas of the CLI or the editor. */
const cropImage = async (bytes: Uint8Array) => bytes

export async function importFile(path: string, bytes: Uint8Array) {
  const {
    files: [article, ...images],
    warnings,
  } = await unpack({ path, bytes }, { cropImage })
  return { text: strFromU8(article!.bytes).trim(), images, warnings: warnings.map(({ type }) => type) }
}

export const importWord = (parts: WordParts) => importFile('a.docx', createWordDocument(parts))

export const createNotebook = (cells: object[]): Uint8Array => strToU8(JSON.stringify({ nbformat: 4, cells }))

/** Returns the Slidev Markdown of each slide, without the speaker notes. */
export function compileSlides(source: string): string[] {
  const { text } = compile(source, { file: 'a.md', findImage: url => ({ url, width: 640, height: 480 }) })
  return parseSync(text, 'a.md').slides.map(({ content }) => content)
}
