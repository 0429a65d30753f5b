/**
 * Which images are public is known only once the article is normalized, so drawings get their photos, and lose the
 * parts of private drawings, in a second pass.
 */
import type { Nodes, RootContent } from 'mdast'
import type { Article } from '../../model/article.ts'
import type { PositionedDirective } from '../../model/directive.ts'
import type { FoundImage, ImageLookup } from '../../model/image-lookup.ts'
import type { DrawingScope } from './limit-drawings.ts'
import { getDrawingKey, hasReferences, isDrawingFile } from '../../model/drawing-location.ts'
import { isMediaFile } from '../../model/media.ts'
import { rewriteTree } from '../../model/tree.ts'
import { findPublicNodes, listPublicBlocks } from '../public-content.ts'
import { limitDrawings } from './limit-drawings.ts'
import { RE_CROP } from './parse-region.ts'
import { withFile } from './resolve-images.ts'

interface PhotoTracker {
  /** The lookup to normalize the article with. */
  findImage?: ImageLookup
  /** Lists what a normalized article makes public. */
  getScope: (article: Article) => DrawingScope
  /** Compiles each drawing that has an `<image>` or a shared part again. */
  addToDrawings: (article: Article, scope: DrawingScope) => Article
}

const EMPTY_SCOPE: DrawingScope = { photoPaths: [], namedDrawings: [], shownDrawings: [] }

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

/** @param original the article before normalization */
export function trackPhotos(original: Article, lookup?: ImageLookup): PhotoTracker {
  if (!lookup) return { getScope: () => EMPTY_SCOPE, addToDrawings: article => article }

  const stills = new Map<string, FoundImage>()
  const drawingUrls = new Map<string, string>()
  let needsSecondPass = false

  function listPhotoPaths(publicBlocks: RootContent[]): string[] {
    const blocks = publicBlocks.filter(({ data }) => !data?.skipped || data.footnote !== undefined)
    const published = new Set(blocks.flatMap(block => findPublicNodes(block, 'image')).map(({ url }) => url))

    return [...stills]
      .filter(([, { url }]) => published.has(url))
      .map(([path, { relativePath }]) => (relativePath ? relativePath + (RE_CROP.exec(path)?.[0] ?? '') : path))
  }

  function listShownDrawings(publicBlocks: RootContent[]): string[] {
    const images = publicBlocks.flatMap(block => findPublicNodes(block, 'image'))
    const drawings = images.flatMap(({ data }) => data?.svgDrawing ?? [])
    const links = publicBlocks.flatMap(block => findPublicNodes(block, 'link'))
    // A file with a drawing's name may be an ordinary image.
    const others = [...links.map(({ url }) => url), ...listPhotoPaths(publicBlocks)]
    const cover = original.meta.image ?? ''

    return [
      ...drawings.flatMap(drawing => drawingUrls.get(getDrawingKey(drawing)) ?? []),
      ...(original.drawingUrls ?? []).filter(url => others.includes(url)),
      ...(isDrawingFile(cover) ? [cover] : []),
    ]
  }

  return {
    findImage(url, source) {
      const found = lookup(url, source)
      if ('problem' in found || url.startsWith('data:')) return found

      if (found.drawing) drawingUrls.set(getDrawingKey(found.drawing), url)
      else if (!isMediaFile(found.url)) stills.set(url, found)
      needsSecondPass ||= hasReferences(found.drawing)
      return found
    },

    getScope(article) {
      const blocks = listPublicBlocks(article)
      return {
        photoPaths: listPhotoPaths(blocks),
        namedDrawings: original.drawingUrls ?? [],
        shownDrawings: listShownDrawings(blocks),
      }
    },

    addToDrawings(article, scope) {
      if (!needsSecondPass) return article

      const findImage = limitDrawings(lookup, scope)
      return rewriteArticle(article, node => {
        if (node.type !== 'image' || !node.data?.svgDrawing || !hasReferences(node.data.svgDrawing)) return undefined

        const url = drawingUrls.get(getDrawingKey(node.data.svgDrawing))
        const found = url === undefined ? undefined : findImage(url)
        return found && 'url' in found ? withFile(node, found) : undefined
      })
    },
  }
}
