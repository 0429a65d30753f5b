import { readFileSync, statSync } from 'node:fs'
import { basename } from 'node:path'
import { rethrowUnlessSystemError } from '#base/errors'
import { ArticleError, hasPrivateText, MAX_ARTICLE_BYTES, splitFrontMatter } from '#compiler'
import { decodeForSearch } from '#compiler/utils'
import { isArticle, isImported } from '#formats/files'
import { stripMediaMetadata } from '#formats/images'
import { isPrivateCell, parseNotebook } from '#formats/notebook'
import { findDraftMarker } from '../course/draft-marker.ts'

const MAX_BYTES = 20_000_000
const RE_NOTEBOOK = /\.ipynb$/i
const RE_PLAIN_TEXT = /\.txt$/i
const RE_OTHER_MARKDOWN = /\.(?:mdown|mkdn?|myst)$/i
const RE_HTML = /\.x?html?$/i
const RE_BACKUP_SUFFIX = /(?:~|\.(?:bak|old|orig))$/i
const RE_UNCHECKED_DOCUMENT = /\.(?:qmd|rmd|org|adoc|asciidoc|docm?|dot[xm]|pp[st][xm]?|odp|pages)$/i
const RE_UNSTRIPPED_MEDIA = /\.(?:tiff?|dng|cr[23]|nef|arw|psd|jxl|svgz|flac|aac|aiff?|wm[av]|avi|mpe?g|3gp)$/i
const RE_MEDIA = /\.(?:a?png|jpe?g|jfif|gif|svg|webp|avif|hei[cf]|mp[34]|m4[av]|mov|webm|mkv|og[agv]|opus|wav)$/i
const RE_PRIVATE_KEY = /-----BEGIN [A-Z ]{0,20}PRIVATE KEY|PuTTY-User-Key-File-|client-key-data: *[\w+/]{60}/
const RE_PRIVATE_MARKER = /\bslide\s?:\s*hide\b|BEGIN (?:SOLUTION|HIDDEN TESTS)/i
/** Other comments and hidden elements are part of a page's code. */
const RE_HTML_NOTE = /<!--\s*note:|<aside\s[^<>]*\bnotes\b|data-notes=|data-visibility=["']?hidden/i
const RE_LINE_ENDING = /\r\n?/g
const PRIVATE_PROBLEM = 'it has comments, notes or hidden content. List a copy without them'

function checkMarkdown(text: string, path: string): string | undefined {
  // A marker with an accent would be missed.
  if (text.includes('\uFFFD')) return 'it has unreadable characters. Remove them, or save it as UTF-8'

  try {
    if (findDraftMarker(text, splitFrontMatter(text, path))) return 'it is a draft. Finish it first'
    return hasPrivateText(text, path) ? PRIVATE_PROBLEM : undefined
  } catch (error) {
    if (!(error instanceof ArticleError)) throw error
    return 'it is not a valid document. Run podium check on it'
  }
}

function checkNotebook(text: string, path: string): string | undefined {
  try {
    const { cells, frontmatter = '', execute } = parseNotebook(text)
    if (cells.some(cell => isPrivateCell(cell, execute))) return PRIVATE_PROBLEM

    const sources = cells.filter(cell => cell.cell_type !== 'code').map(cell => cell.source)
    return [frontmatter, ...sources].map(source => checkMarkdown(source, path)).find(Boolean)
  } catch {
    return 'it is not a valid notebook. Save it again'
  }
}

/** A download is published whole, so nothing in it may be private. */
function checkContent(text: string, path: string): string | undefined {
  if (RE_PRIVATE_KEY.test(text)) return 'it contains a private key. Remove the key'
  if (RE_PRIVATE_MARKER.test(text)) return PRIVATE_PROBLEM
  if (RE_HTML.test(path) && RE_HTML_NOTE.test(text)) return PRIVATE_PROBLEM
  if (RE_UNSTRIPPED_MEDIA.test(path)) return "its metadata can't be removed. Convert it to PNG, MP3 or MP4"
  if (RE_NOTEBOOK.test(path)) return checkNotebook(text, path)
  if (isImported(path) || RE_UNCHECKED_DOCUMENT.test(path))
    return 'its format can hold private notes and comments. List a PDF of it'

  const isData = RE_PLAIN_TEXT.test(path) && text.length > MAX_ARTICLE_BYTES
  const isMarkdown = isArticle(path) || RE_OTHER_MARKDOWN.test(path)
  return isMarkdown && !isData ? checkMarkdown(text, path) : undefined
}

/**
 * Returns the bytes to publish and their text, or why the file is refused.
 * @param path the file's real path
 * @param listedPath a symlink to it may have another extension
 */
export function readDownload(
  path: string,
  listedPath: string,
): { bytes: Uint8Array; text: string } | { problem: string } {
  let bytes: Uint8Array
  try {
    if (statSync(path).size > MAX_BYTES)
      return { problem: `it is larger than ${MAX_BYTES / 1e6} MB. Host it elsewhere, and use its full URL` }
    bytes = readFileSync(path)
  } catch (error) {
    rethrowUnlessSystemError(error)
    return { problem: "it can't be read. Check its permissions" }
  }

  const names = [...new Set([path, listedPath].map(name => basename(name).replace(RE_BACKUP_SUFFIX, '')))]
  try {
    if (names.some(name => RE_MEDIA.test(name))) bytes = stripMediaMetadata(bytes)
  } catch {
    return { problem: "it is damaged, so its metadata can't be removed. Save it again" }
  }

  const text = decodeForSearch(bytes).replace(RE_LINE_ENDING, '\n')
  const problem = names.map(name => checkContent(text, name)).find(Boolean)
  return problem ? { problem } : { bytes, text }
}
