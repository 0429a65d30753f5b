import type { Article } from '../../model/article.ts'
import type { Reporter } from '../../model/diagnostics.ts'
import type { SourceBlock } from '../../parse/privacy/source-block.ts'
import { createSourceBlocks } from '../../parse/directives/create-source-blocks.ts'
import { applyVisibility } from '../../parse/privacy/visibility.ts'
import { expandQuizzes } from '../quiz/expand-quizzes.ts'
import { expandSceneBlocks } from '../scene-blocks/expand-scene-blocks.ts'
import { expandExercises } from './expand-exercises.ts'

/** They take no context, because `collectAssetRequests` runs them before it is known. */
const DIRECTIVE_TRANSFORMS: readonly ((article: Article) => Article)[] = [
  // Removes hidden sections before the others add headings, which would end them.
  separateDirectives,
  expandQuizzes,
  expandExercises,
  expandSceneBlocks,
]

/** `collectAssetRequests` and `compile` both need the result. */
const results = new WeakMap<Article, Article>()

/**
 * Moves `<!-- slide: … -->` comments from the tree into `directives`, and speaker notes and `<!-- answer: … -->` into
 * `speakerNotes`. Quizzes, exercises and scenes become directives too.
 */
export function extractDirectives(article: Article): Article {
  const extracted =
    results.get(article) ?? DIRECTIVE_TRANSFORMS.reduce((current, transform) => transform(current), article)
  results.set(article, extracted)
  return extracted
}

function separateDirectives(article: Article): Article {
  const sourceBlocks = createSourceBlocks(article)
  markCaptionLists(sourceBlocks, article.report)

  const { nodes: children, ...extracted } = applyVisibility(sourceBlocks, article)
  return { ...article, ...extracted, tree: { ...article.tree, children } }
}

/** Marks the list that follows each `slide: captions`. */
export function markCaptionLists(blocks: SourceBlock[], report: Reporter): void {
  blocks.forEach(({ directives }, at) => {
    const directive = directives.find(({ captions }) => captions)
    if (!directive) return
    const nodes = blocks.find((next, i) => i > at && next.nodes.length > 0)?.nodes
    const list = nodes?.[0]
    const { captionsFor } = directive
    if (list?.type === 'list') nodes![0] = { ...list, data: { ...list.data, isCaptions: true, captionsFor } }
    else report.warn(directive.line, 'slide: captions needs a list right below it', 'directive-not-applied')
  })
}
