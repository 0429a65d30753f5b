import type { Heading, Image, Link, Nodes, Paragraph, PhrasingContent, RootContent } from 'mdast'
import type { Article } from '../../model/article.ts'
import type { ImageBlock } from '../../model/blocks.ts'
import type { FoundImage, ImageLookup } from '../../model/image-lookup.ts'
import type { LayoutRules } from '../../model/layout-rules.ts'
import { isImageBlock } from '../../model/blocks.ts'
import { decodeUrl } from '../../model/decode-url.ts'
import { createReporter } from '../../model/diagnostics.ts'
import { formatLabel } from '../../model/generated-labels.ts'
import { getSlugText } from '../../model/headings.ts'
import { isMediaFile } from '../../model/media.ts'
import { createText, getStartLine, toPlainText } from '../../model/nodes.ts'
import { isRemoteUrl, normalizeRemoteUrl } from '../../model/remote-url.ts'
import { LOCAL_PATH } from '../../parse/dialects/local-images.ts'
import { isShort } from '../../text/prose/is-short.ts'
import { restoreFormulaSource } from '../restore-formulas.ts'
import { isBadge } from './badges.ts'
import { removeDarkVariants } from './dark-variants.ts'

export const RE_CROP = /#xywh=.*/

/**
 * Rewrites the URLs of local images for the deck and turns remote images without a copy into links. A missing image
 * becomes its alt text, below a "missing" label if it was alone in its paragraph.
 */
export function resolveImages(article: Article, language: string, rules: LayoutRules, find?: ImageLookup): Article {
  const { tree, file } = article
  const chosen = rules.usesV09Layout ? removeDarkVariants(tree) : tree

  // A heading's ID can contain the alt text of both variants, and links rely on it.
  const keepHeadingId = (block: RootContent): RootContent => {
    if (block.type !== 'heading' || tree.children.includes(block)) return block

    const children = tree.children.filter(({ type, position }) => type === 'heading' && position === block.position)
    const original = { ...article, tree: { ...tree, children }, report: createReporter(file) }
    const [heading] = resolveUrls(original, language, rules, find).tree.children
    return { ...block, data: { ...block.data, slugText: getSlugText(heading as Heading) } }
  }
  const children = chosen === tree ? tree.children : chosen.children.map(keepHeadingId)

  return resolveUrls({ ...article, tree: { ...tree, children } }, language, rules, find)
}

function resolveUrls(article: Article, language: string, rules: LayoutRules, find?: ImageLookup): Article {
  const locate: ImageLookup = find ?? (() => ({ problem: "can't be found" }))
  const badgeRowImages = new Set(article.tree.children.filter(block => hasOnlyBadges(block, rules)).flatMap(findImages))
  const isDropped = (image: Image) => isBadge(image, rules) || badgeRowImages.has(image)
  const getRemoteUrl = ({ url }: Image) => normalizeRemoteUrl(restoreFormulaSource(url, article.formulas))

  const findDownloaded = (image: Image): FoundImage | undefined => {
    const found = isDropped(image) ? undefined : locate(getRemoteUrl(image))
    return found && 'url' in found && found.isDownloaded ? found : undefined
  }
  const isOnWeb = (image: Image) =>
    isRemoteUrl(image.url) && !findDownloaded(image) && !findLocalMatch(image.url, locate)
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
    return linked ? text : markLink({ type: 'link', url, children: [text], position: image.position }, [image])
  }
  const replaceWithLocalMatch = (image: Image): Image | undefined => {
    if (!isRemoteUrl(image.url) || isBadge(image, rules)) return undefined
    if (rules.usesV09Layout && findDownloaded(image)) return undefined

    const match = findLocalMatch(image.url, locate)
    if (!match) return undefined
    const remoteImages = isDropped(image) ? undefined : [getRemoteUrl(image)]
    return withFile({ ...image, data: { ...image.data, localMatch: match.path, remoteImages } }, match.found)
  }
  const replaceImage = (image: Image, linked: boolean): PhrasingContent => {
    const line = getStartLine(image, article)
    const label = getAltText(image).trim() || getFileName(image.url)
    const localMatch = replaceWithLocalMatch(image)
    if (localMatch) return localMatch

    const found = isRemoteUrl(image.url) ? findDownloaded(image) : locate(image.url)
    if (!found) return linkRemoteImage(image, label, linked)
    if ('problem' in found) {
      article.report.warn(
        line,
        `image ${image.url.startsWith('data:') ? 'in a data URL' : truncateUrl(image.url)} ${found.problem}`,
        'image-not-loaded',
      )
      return createText(label)
    }
    if (found.warning) article.report.warn(line, `image ${truncateUrl(image.url)} ${found.warning}`, 'image-not-loaded')
    if (RE_CROP.test(image.url) && !found.wholeUrl) {
      const fix = found.drawing
        ? 'Change the drawing instead'
        : 'Name a region inside an image file, such as #xywh=percent:50,0,50,100'
      article.report.notify(line, `${truncateUrl(image.url)} isn't cropped. ${fix}`, 'image-not-cropped')
    }
    return withFile({ ...image, alt: image.alt && getAltText(image) }, found)
  }
  const resolve = (node: Nodes, linked: boolean): Nodes[] => {
    if (node.data?.private) return [replaceImagesWithAlt(node)]
    if (find && isMissingImage(node, find))
      return createPlaceholder(node, replaceImage(node.children[0], false), language)
    // On a slide, a link to a remote image is no better than a missing image.
    if (node.type === 'paragraph' && isImageBlock(node) && isOnWeb(node.children[0]))
      return [{ ...node, children: [replaceImage(node.children[0], false)], data: { ...node.data, missing: true } }]
    if (node.type === 'image') return [replaceImage(node, linked)]
    if (!('children' in node)) return [node]
    const children = (node.children as Nodes[]).flatMap(child => resolve(child, linked || node.type === 'link'))
    const parent = node.type === 'link' ? markLink(node, findImages(node)) : node
    return [{ ...parent, children } as Nodes]
  }
  const children = article.tree.children.flatMap(block =>
    resolve(
      block.type === 'heading'
        ? removeBadges(block, rules)
        : hasOnlyBadges(block, rules)
          ? ({ ...block, data: { ...block.data, skipped: true } } as RootContent)
          : block,
      false,
    ),
  ) as RootContent[]
  return { ...article, tree: { ...article.tree, children } }
}

function withFile(image: Image, { url, drawing, ...data }: FoundImage): Image {
  return {
    ...image,
    url,
    data: { ...image.data, ...data, ...(drawing && { drawing: drawing.name, svgDrawing: drawing }) },
  }
}

/** Trailing URL segments that must match to identify a local file. */
const MIN_MATCHING_SEGMENTS = 2
/** The prefix of a file URL on a Git host: owner, repository and branch. */
const RE_RAW =
  /^(?:raw\.githubusercontent\.com\/[^/]+\/[^/]+|(?:github|gitlab|codeberg)\.\w+\/[^/]+\/[^/]+(?:\/-)?\/(?:blob|raw|tree))\/(?:refs\/heads\/)?[^/]+\//i

/** Guesses the local file for a remote URL, since articles often link to their published location. */
function findLocalMatch(url: string, locate: ImageLookup): { path: string; found: FoundImage } | undefined {
  const location = url.replace(/^(?:https?:)?\/\//i, '').split(/[?#]/)[0]!
  const isWhole = RE_RAW.test(location)
  const parts = location
    .replace(isWhole ? RE_RAW : /^[^/]*\//, '')
    .split('/')
    .filter(Boolean)
  const tries = isWhole ? 1 : Math.max(0, parts.length - MIN_MATCHING_SEGMENTS + 1)
  for (let from = 0; from < tries; from++) {
    const path = `/${parts.slice(from).join('/')}`
    const found = locate(path)
    if (!('problem' in found)) return { path, found }
  }
  return undefined
}

function removeBadges(heading: Heading, rules: LayoutRules): Heading {
  const filterNodes = (nodes: PhrasingContent[]): PhrasingContent[] =>
    nodes.flatMap(node => {
      if (node.type !== 'link') return node.type === 'image' && isBadge(node, rules) ? [] : [node]
      const children = filterNodes(node.children)
      return children.length === 0 && node.children.length > 0 ? [] : [{ ...node, children } as PhrasingContent]
    })
  const children = filterNodes(heading.children)
  return toPlainText(children) === '' ? heading : { ...heading, children }
}

function isMedia({ url }: Image): boolean {
  return isMediaFile(getFileName(url))
}

function findImages(node: Nodes): Image[] {
  if (node.type === 'image') return [node]
  return 'children' in node ? (node.children as Nodes[]).flatMap(findImages) : []
}

/** One known badge identifies a row of remote images, since many badge services are not listed. */
function hasOnlyBadges(block: RootContent, rules: LayoutRules): boolean {
  const images = block.type === 'paragraph' || block.type === 'blockquote' ? findImages(block) : []
  const textLength = images.reduce(
    (length, { alt }) => length - (alt ?? '').replace(/\s/g, '').length,
    toPlainText(block).replace(/\s/g, '').length,
  )
  return textLength === 0 && images.some(image => isBadge(image, rules)) && images.every(({ url }) => isRemoteUrl(url))
}

/** Whether a block consists of one local image that can't be found. */
function isMissingImage(node: Nodes, find: ImageLookup): node is ImageBlock {
  return (
    node.type === 'paragraph' &&
    isImageBlock(node) &&
    !isRemoteUrl(node.children[0].url) &&
    'problem' in find(node.children[0].url)
  )
}

/** Creates the placeholder for a missing image: its file name, with its alt text below. */
function createPlaceholder(block: ImageBlock, altText: PhrasingContent, language: string): Paragraph[] {
  const [image] = block.children
  const name = createText(formatLabel('missing-image', language, { name: truncateUrl(getFileName(image.url)) }))
  const data = { ...block.data, missing: true }
  if ([getFileName(image.url), ''].includes(getAltText(image).trim())) return [{ ...block, children: [name], data }]
  const together: PhrasingContent[] = [name, { type: 'break' }, altText]
  return isShort(together)
    ? [{ ...block, children: together, data }]
    : [
        { ...block, children: [name], data },
        { type: 'paragraph', children: [altText], position: block.position, data },
      ]
}

const RE_LOCAL_PATH = new RegExp(`^${LOCAL_PATH}`, 'i')

/** `bg right:40% contain`, `w:300` */
const RE_MARP_OPTIONS =
  /^(?:bg|[wh]:\S+|width:\S+|height:\S+)(?: +(?:left|right|contain|cover|fit|auto|vertical|[a-z-]+:\S+|[\d.]+%))*$/

/** Word and Typora use an image's path as its alt text, and Marp its options. */
function getAltText({ alt }: Image): string {
  return alt && RE_LOCAL_PATH.test(alt) ? getFileName(alt) : (alt ?? '').replace(RE_MARP_OPTIONS, '')
}

function getFileName(url: string): string {
  if (url.startsWith('data:')) return 'image'
  const path = RE_LOCAL_PATH.test(url) ? url.replace(/\?.*/, '') : url.replace(/[?#].*/s, '')
  // A name with a literal `%` stays encoded.
  return (
    decodeUrl(path)
      .split(/[/\\]|%5C|%2F/i)
      .at(-1) || 'image'
  )
}

export function truncateUrl(url: string): string {
  const line = url.replace(RE_CROP, '').replace(/\s+/g, ' ')
  return line.length > 80 ? `${line.slice(0, 79)}…` : line
}

export function replaceImagesWithAlt<T extends Nodes>(node: T): T {
  if (!('children' in node)) return node
  const children = (node.children as Nodes[]).map(child =>
    child.type === 'image' ? createText(getAltText(child)) : replaceImagesWithAlt(child),
  )
  return { ...node, children }
}
