import type { Outline } from '#compiler/outline'
import type { LoadedArticle } from '../deck/cited-article.ts'
import type { ArticleSource } from '../deck/project-config.ts'
import type { Problem } from '../log/format-problems.ts'
import type { OutlineTarget } from './outline-target.ts'
import { decodeArticle } from '#compiler/inputs'
import {
  createAllowlist,
  createMergeVerifier,
  formatPublicDraft,
  hasOutlineName,
  listOutlineRequests,
  readDraft,
  readOutline,
} from '#compiler/outline'
import { readBytes } from '../deck/read-source.ts'
import { createRefusalFinder } from './answer-lookups.ts'
import { compileDraft } from './compile-draft.ts'
import { createDrawingReader } from './read-author-drawings.ts'

export interface OutlineFile {
  file: string
  bytes: Uint8Array
  text: string
  outline: Outline
}

export interface LoadedOriginal extends Required<Pick<OutlineTarget, 'draft' | 'allowlist' | 'original'>> {
  minutes: number
  problems: Problem[]
}

/** Returns undefined for an article. */
export async function readOutlineFile({ article: file, path }: ArticleSource): Promise<OutlineFile | undefined> {
  if (!hasOutlineName(file)) return undefined

  const bytes = await readBytes(path, file)
  const text = decodeArticle(bytes, file)
  const outline = readOutline(text, file)
  return outline && { file, bytes, text, outline }
}

/**
 * Prepares the author's outline for a revision.
 * @throws {ArticleError} if it is invalid
 */
export async function loadOriginal(
  { file, bytes, text, outline }: OutlineFile,
  article: LoadedArticle,
): Promise<LoadedOriginal> {
  const { deck, lookups, problems } = await compileDraft(text, { article, output: file })
  const { findImage, findText } = lookups.finders
  const readDrawings = createDrawingReader(outline, { file, deck, cited: article.cited, findImage })

  const withAnyLink = { ...createAllowlist(article.cited), hasLink: () => true }
  const findRefusal = createRefusalFinder({ article, output: file, allowlist: withAnyLink })
  const draft = await readDraft(text, { file, deck, findText, findImage, readDrawings, findRefusal })
  const { links } = listOutlineRequests(readOutline(formatPublicDraft(draft).text, file)!, { file })

  return {
    draft,
    allowlist: createAllowlist(article.cited, links),
    original: { file, bytes, deck, verifyMerge: createMergeVerifier(draft, findText) },
    minutes: Number(draft.fields.get('minutes') ?? Math.ceil(deck.minutes)),
    problems,
  }
}
