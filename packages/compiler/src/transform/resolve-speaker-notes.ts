import type { RootContent } from 'mdast'
import type { Article } from '../model/article.ts'
import type { ArticleTransform, NormalizeContext } from './article-transform.ts'
import { applyTransforms } from './article-transform.ts'
import { convertHtml } from './html/convert-html.ts'
import { replaceImagesWithAlt } from './images/alt-text.ts'
import { removeDarkVariants } from './images/dark-variants.ts'
import { resolveImages } from './images/resolve-images.ts'
import { keepCueLines } from './keep-cue-lines.ts'
import { restoreFormulas } from './restore-formulas.ts'

/** Resolving an image publishes its file, so images in notes are not resolved. */
const NOTE_TRANSFORMS: readonly ArticleTransform[] = [keepCueLines, convertHtml, keepOnlyAltText]
/** Readers see answers too. */
const ANSWER_TRANSFORMS: readonly ArticleTransform[] = [convertHtml, removeDarkVariants, resolveImages]

function keepOnlyAltText(article: Article): Article {
  return { ...article, tree: replaceImagesWithAlt(article.tree) }
}

/** Resolves speaker notes in trees of their own, so that no pass can merge them into public text. */
export function resolveSpeakerNotes(article: Article, context: NormalizeContext): Article {
  const transformBlocks = (children: RootContent[], transforms: readonly ArticleTransform[]) =>
    applyTransforms({ ...article, tree: { type: 'root', children } }, transforms, context).tree.children

  const notes = article.speakerNotes.filter(({ data }) => !data?.answer)
  const answers = article.speakerNotes.filter(({ data }) => data?.answer)
  const converted = [...transformBlocks(notes, NOTE_TRANSFORMS), ...transformBlocks(answers, ANSWER_TRANSFORMS)]

  return { ...article, speakerNotes: transformBlocks(converted, [restoreFormulas]) }
}
