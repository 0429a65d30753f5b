import type { ArticleTransform } from './article-transform.ts'
import { resolveReferences } from '../parse/resolve-references.ts'
import { convertHtml } from './html/convert-html.ts'
import { removeDarkVariants } from './images/dark-variants.ts'
import { rebaseIncludedImages } from './images/rebase-included-images.ts'
import { replaceDiagrams } from './images/replace-diagrams.ts'
import { resolveImages } from './images/resolve-images.ts'
import { restoreFormulas } from './restore-formulas.ts'

/** The passes that turn what the author wrote into nodes that a slide can show, in order. */
export const CONTENT_TRANSFORMS: readonly ArticleTransform[] = [
  resolveReferences,
  convertHtml,
  removeDarkVariants,
  rebaseIncludedImages,
  resolveImages,
  replaceDiagrams,
  // Last, because a formula survives the conversion of HTML only as a placeholder.
  restoreFormulas,
]
