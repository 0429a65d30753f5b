import type { Nodes } from 'mdast'
import type { Article } from '../../model/article.ts'
import type { NormalizeContext } from '../article-transform.ts'
import { rewriteTree } from '../../model/tree.ts'

const RE_ABSOLUTE_URL = /^(?:[a-z][\w+.-]*:|[/\\])/i

/** Looks for an included file's images beside that file, if the article's folder doesn't have them. */
export function rebaseIncludedImages(article: Article, { findImage }: NormalizeContext): Article {
  if (!findImage) return article
  const isFound = (url: string) => {
    const found = findImage(url)
    return 'url' in found || found.isCropFailure
  }

  function rebaseImages<T extends Nodes>(root: T, folder: string): T {
    return rewriteTree(root, {
      enter(node) {
        if (node.data?.private) return node

        const path = node.data?.includes?.at(-1)?.path
        if (path && node !== root) return rebaseImages(node, encodeURI(path.replace(/[^/]*$/, '')))
        if (node.type !== 'image' || folder === '' || RE_ABSOLUTE_URL.test(node.url)) return undefined

        const url = folder + node.url.replace(/^\.\//, '')
        return !isFound(node.url) && isFound(url) ? { ...node, url } : node
      },
    })
  }

  return { ...article, tree: rebaseImages(article.tree, '') }
}
