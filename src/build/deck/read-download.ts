import { readFileSync, statSync } from 'node:fs'
import { ArticleError, hasPrivateText, MAX_ARTICLE_BYTES, splitFrontMatter } from '#compiler'
import { decodeIncludedText } from '#compiler/utils'
import { isArticle, isImported } from '../../converters/accepted-files.ts'
import { rethrowUnlessSystemError } from '../../errors.ts'
import { stripMediaMetadata } from '../../images/strip-metadata.ts'
import { findDraftMarker } from '../course/draft-marker.ts'

const MAX_BYTES = 20_000_000
const RE_NOTEBOOK = /\.ipynb$/i
const RE_PLAIN_TEXT = /\.txt$/i
const RE_UNCHECKED_DOCUMENT = /\.(?:qmd|rmd|doc|pptx?|odp)$/i
const RE_MEDIA = /\.(?:a?png|jpe?g|jfif|gif|svg|webp|avif|hei[cf]|mp[34]|m4[av]|mov|webm|mkv|og[agv]|opus|wav)$/i
const RE_PRIVATE_KEY = /-----BEGIN [A-Z ]{0,20}PRIVATE KEY|client-key-data: *[\w+/]{60}/
const RE_PRIVATE_MARKER = /\bslide\s?:\s*hide\b|BEGIN (?:SOLUTION|HIDDEN TESTS)/i
/** In a cell's metadata or its `#|` options. */
const RE_PRIVATE_CELL = /remove|hid(?:e|den)|skip|notes|solution|private|(?:echo|include|output)\W+false/i
const RE_CELL_OPTION = /^\s*(?:#|\/\/)\s?\|.*/gm
const RE_LINE_ENDING = /\r\n?/g
const PRIVATE_PROBLEM = 'it has comments, notes or hidden content. List a copy without them'

interface NotebookCell {
  cell_type?: string
  metadata?: unknown
  source?: string | string[]
}

function checkMarkdown(text: string, path: string): string | undefined {
  try {
    if (findDraftMarker(text, splitFrontMatter(text, path))) return 'it is a draft. Finish it first'
    return hasPrivateText(text, path) ? PRIVATE_PROBLEM : undefined
  } catch (error) {
    if (!(error instanceof ArticleError)) throw error
    return 'it is not a valid document. Run podium check on it'
  }
}

function checkCell(cell: NotebookCell, path: string): string | undefined {
  const source = [cell.source ?? ''].flat().join('')
  if (RE_PRIVATE_CELL.test(JSON.stringify([cell.metadata, source.match(RE_CELL_OPTION)]))) return PRIVATE_PROBLEM
  return cell.cell_type === 'code' ? undefined : checkMarkdown(source, path)
}

function checkNotebook(text: string, path: string): string | undefined {
  try {
    const { cells } = JSON.parse(text) as { cells: NotebookCell[] }
    return cells.map(cell => checkCell(cell, path)).find(Boolean)
  } catch {
    return 'it is not a valid notebook. Save it again'
  }
}

/** A download is published whole, so nothing in it may be private. */
function checkContent(text: string, path: string): string | undefined {
  if (RE_PRIVATE_KEY.test(text)) return 'it contains a private key. Remove the key'
  if (RE_PRIVATE_MARKER.test(text)) return PRIVATE_PROBLEM
  if (RE_NOTEBOOK.test(path)) return checkNotebook(text, path)
  if (isImported(path) || RE_UNCHECKED_DOCUMENT.test(path))
    return 'its format can hold private notes and comments. List a PDF of it'

  const isData = RE_PLAIN_TEXT.test(path) && text.length > MAX_ARTICLE_BYTES
  return isArticle(path) && !isData ? checkMarkdown(text, path) : undefined
}

/** Returns the bytes to publish and their text, or why the file is refused. */
export function readDownload(path: string): { bytes: Uint8Array; text: string } | { problem: string } {
  let bytes: Uint8Array
  try {
    if (statSync(path).size > MAX_BYTES)
      return { problem: `it is larger than ${MAX_BYTES / 1e6} MB. Host it elsewhere, and use its full URL` }
    bytes = readFileSync(path)
  } catch (error) {
    rethrowUnlessSystemError(error)
    return { problem: "it can't be read. Check its permissions" }
  }

  try {
    if (RE_MEDIA.test(path)) bytes = stripMediaMetadata(bytes)
  } catch {
    return { problem: "it is damaged, so its metadata can't be removed. Save it again" }
  }

  const text = decodeIncludedText(bytes).replace(RE_LINE_ENDING, '\n')
  const problem = checkContent(text, path)
  return problem ? { problem } : { bytes, text }
}
