/** Which images are public is known only once the article is normalized, so drawings get their photos in a second pass. */
import type { Nodes, RootContent } from 'mdast'
import type { Article } from '../../model/article.ts'
import type { PositionedDirective } from '../../model/directive.ts'
import type { FoundDrawing, FoundImage, ImageLookup } from '../../model/image-lookup.ts'
import { isMediaFile } from '../../model/media.ts'
import { rewriteTree } from '../../model/tree.ts'
import { findPublicNodes, listPublicBlocks } from '../public-content.ts'
import { RE_CROP } from './parse-region.ts'
import { allowPhotos } from './photo-lookup.ts'
import { withFile } from './resolve-images.ts'

interface PhotoTracker {
  /** The lookup to normalize the article with. */
  findImage?: ImageLookup
  /** Lists the public still images of a normalized article, as it spells them, with their crops. */
  listPaths: (article: Article) => string[]
  /** Compiles each drawing that has an `<image>` again. */
  addToDrawings: (article: Article, photoPaths: readonly string[]) => Article
}

function getLocation({ file, lineOffset }: FoundDrawing): string {
  return `${file}:${lineOffset}`
}

function rewriteArticle(article: Article, enter: (node: Nodes) => Nodes | undefined): Article {
  const rewrite = (blocks: RootContent[]) => rewriteTree(blocks, { enter })
  const rewriteNotes = (directive: PositionedDirective) =>
    directive.notes ? { ...directive, notes: rewrite(directive.notes) } : directive

  return {
    ...article,
    tree: { ...article.tree, children: rewrite(article.tree.children) },
    directives: article.directives.map(rewriteNotes),
    slideDirectives: article.slideDirectives.map(rewriteNotes),
  }
}

export function trackPhotos(lookup?: ImageLookup): PhotoTracker {
  if (!lookup) return { listPaths: () => [], addToDrawings: article => article }

  const stills = new Map<string, FoundImage>()
  const drawingUrls = new Map<string, string>()

  return {
    findImage(url, source) {
      const found = lookup(url, source)
      if ('problem' in found || url.startsWith('data:')) return found

      if (found.drawing?.photoUrls) drawingUrls.set(getLocation(found.drawing), url)
      if (!found.drawing && !isMediaFile(found.url)) stills.set(url, found)
      return found
    },

    listPaths(article) {
      const blocks = listPublicBlocks(article).filter(({ data }) => !data?.skipped || data.footnote !== undefined)
      const published = new Set(blocks.flatMap(block => findPublicNodes(block, 'image')).map(({ url }) => url))

      return [...stills]
        .filter(([, { url }]) => published.has(url))
        .map(([path, { relativePath }]) => (relativePath ? relativePath + (RE_CROP.exec(path)?.[0] ?? '') : path))
    },

    addToDrawings(article, photoPaths) {
      if (drawingUrls.size === 0) return article

      const findImage = allowPhotos(lookup, photoPaths)
      return rewriteArticle(article, node => {
        if (node.type !== 'image' || !node.data?.svgDrawing) return undefined

        const url = drawingUrls.get(getLocation(node.data.svgDrawing))
        const found = url === undefined ? undefined : findImage(url)
        return found && 'url' in found ? withFile(node, found) : undefined
      })
    },
  }
}
