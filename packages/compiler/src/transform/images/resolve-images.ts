import type { Image, Link, Nodes, Paragraph, PhrasingContent, RootContent } from 'mdast'
import type { Article } from '../../model/article.ts'
import type { ImageBlock } from '../../model/blocks.ts'
import type { FoundImage, ImageLookup } from '../../model/image-lookup.ts'
import type { NormalizeContext } from '../article-transform.ts'
import { isImageBlock } from '../../model/blocks.ts'
import { formatLabel } from '../../model/generated-labels.ts'
import { isMediaFile } from '../../model/media.ts'
import { createText, getStartLine, withData } from '../../model/nodes.ts'
import { isRemoteUrl, normalizeRemoteUrl } from '../../model/remote-url.ts'
import { findNodes, rewriteTree } from '../../model/tree.ts'
import { restoreFormulaSource } from '../restore-formulas.ts'
import { getAltText, getFileName, replaceImagesWithAlt } from './alt-text.ts'
import { applyMediaOptions, chooseSource } from './apply-media-options.ts'
import { hasOnlyBadges, isBadge, removeBadges, removeBlockBadges } from './badges.ts'
import { RE_CROP } from './parse-region.ts'

/**
 * Rewrites the URLs of local images for the deck and turns remote images without a copy into links. A missing image
 * becomes its alt text, below a "missing" label if it was alone in its paragraph.
 */
export function resolveImages(article: Article, { language, findImage }: NormalizeContext): Article {
  const locate: ImageLookup = findImage ?? (() => ({ problem: "can't be found" }))
  const badgeRows = new Set(article.tree.children.filter(hasOnlyBadges))
  const badgeRowImages = new Set(findNodes([...badgeRows], 'image'))
  const isDropped = (image: Image) => isBadge(image) || badgeRowImages.has(image)
  const getRemoteUrl = ({ url }: Image) => normalizeRemoteUrl(restoreFormulaSource(url, article.formulas))

  const findDownloaded = (image: Image): ReturnType<ImageLookup> | undefined => {
    const found = isDropped(image) ? undefined : locate(getRemoteUrl(image))
    return found && ('url' in found ? found.isDownloaded : found.isCropFailure) ? found : undefined
  }
  const isOnWeb = (image: Image) => isRemoteUrl(image.url) && !findDownloaded(image)
  const markLink = (link: Link, images: Image[]): Link => {
    const remoteImages = images
      .filter(image => isOnWeb(image) && !isDropped(image) && !isMedia(image))
      .map(getRemoteUrl)
    return remoteImages.length > 0 ? { ...link, data: { ...link.data, remoteImages } } : link
  }

  const linkRemoteImage = (image: Image, label: string, linked: boolean): PhrasingContent => {
    const url = getRemoteUrl(image)
    if (isMedia(image) && !isDropped(image)) {
      const message = `remote image ${truncateUrl(url)} becomes a link: save it beside the article to show it`
      article.report.warn(getStartLine(image, article), message, 'remote-image')
    }

    const text = createText(label)
    const { title, position } = image
    return linked ? text : markLink({ type: 'link', url, title, children: [text], position }, [image])
  }
  const showFile = (image: Image, found: FoundImage): Image =>
    applyMediaOptions(withFile(image, found), image.url, {
      findImage: locate,
      onPosterProblem(url, problem) {
        article.report.notify(getStartLine(image, article), `poster ${truncateUrl(url)} ${problem}`, 'image-not-loaded')
      },
    })
  const replaceImage = (image: Image, linked: boolean): PhrasingContent => {
    const line = getStartLine(image, article)
    const label = getAltText(image).trim() || getFileName(image.url)

    const found = isRemoteUrl(image.url) ? findDownloaded(image) : locate(image.url)
    if (!found) return linkRemoteImage(image, label, linked)
    if ('problem' in found) {
      article.report.warn(
        line,
        `image ${image.url.startsWith('data:') ? 'in a data URL' : truncateUrl(image.url)} ${found.problem}`,
        found.isCropFailure ? 'image-not-cropped' : 'image-not-loaded',
      )
      return createText(label)
    }
    if (found.warning) article.report.warn(line, `image ${truncateUrl(image.url)} ${found.warning}`, 'image-not-loaded')
    if (found.relativePath) {
      const problem = `image ${getFileName(image.url)} has an absolute path, which other computers may not find`
      article.report.notify(line, `${problem}. Write ${found.relativePath.replaceAll(' ', '%20')}`, 'absolute-path')
    }
    return showFile({ ...image, alt: image.alt && getAltText(image) }, found)
  }

  const resolveNode = (node: Nodes, linked: boolean): Nodes | Nodes[] | undefined => {
    if (node.data?.private) return replaceImagesWithAlt(node)
    if (node.type === 'image') return replaceImage(node, linked)
    if (node.type === 'link') {
      const children = rewriteTree(node.children, { enter: child => resolveNode(child, true) })
      return { ...markLink(node, findNodes(node, 'image')), children }
    }
    if (node.type !== 'paragraph' || !isImageBlock(node)) return undefined

    const [image] = node.children
    const isMissing = findImage && !isRemoteUrl(image.url) && 'problem' in findImage(image.url)
    if (isMissing) return createPlaceholder(node, replaceImage(image, false), language)

    // On a slide, a link to a remote image is no better than a missing image.
    if (!isOnWeb(image)) return undefined
    return { ...node, children: [replaceImage(image, false)], data: { ...node.data, missing: true } }
  }
  const chooseSources = (node: Nodes): Nodes | undefined => {
    if (node.data?.private) return node
    return node.type === 'image' ? chooseSource(node, locate) : undefined
  }
  const dropBadges = (block: RootContent): RootContent => {
    if (block.type === 'heading') return removeBadges(block)
    if (badgeRows.has(block)) return withData(block, { skipped: true })
    return removeBlockBadges(block)
  }

  const blocks = rewriteTree(article.tree.children.map(dropBadges), { enter: chooseSources })
  const children = rewriteTree(blocks, { enter: node => resolveNode(node, false) })
  return { ...article, tree: { ...article.tree, children } }
}

export function withFile(image: Image, { url, drawing, isIndirect, crop, ...data }: FoundImage): Image {
  return {
    ...image,
    url,
    data: { ...image.data, ...data, ...(drawing && { drawing: drawing.name, svgDrawing: drawing }) },
  }
}

function isMedia({ url }: Image): boolean {
  return isMediaFile(getFileName(url))
}

/** Creates the placeholder for a missing image: its file name, with its alt text below. */
function createPlaceholder(block: ImageBlock, altText: PhrasingContent, language: string): Paragraph {
  const [image] = block.children
  const name = createText(formatLabel('missing-image', language, { name: truncateUrl(getFileName(image.url)) }))
  const hasAltText = ![getFileName(image.url), ''].includes(getAltText(image).trim())

  const children: PhrasingContent[] = hasAltText ? [name, { type: 'break' }, altText] : [name]
  return { ...block, children, data: { ...block.data, missing: true } }
}

export function truncateUrl(url: string): string {
  const line = url.replace(RE_CROP, '').replace(/\s+/g, ' ')
  return line.length > 80 ? `${line.slice(0, 79)}…` : line
}
