import type { Heading, Image, Nodes, Paragraph, PhrasingContent, RootContent } from 'mdast'
import type { Article } from '../article.ts'
import type { Picture } from '../blocks.ts'
import type { FoundImage, ImageLookup } from './image-lookup.ts'
import { isPicture } from '../blocks.ts'
import { isShort } from '../prose/key-sentence.ts'
import { lineOf, plainText, text } from '../tree.ts'

declare module 'mdast' {
  interface ImageData { width?: number, height?: number }
  interface Data {
    /** It stands for a picture that isn't there: no words for a slide that has others. */
    missing?: boolean
  }
}

const RE_REMOTE = /^(?:https?:)?\/\//i
/** Small signs at the head of a project's page: whether it builds, its version. */
const RE_BADGE = /shields\.io|badge|travis-ci|codecov|coveralls|appveyor|\/actions\/workflows\//i

/** Stands where a picture should, by language. */
const missing: Record<string, string> = { en: 'Picture missing: ', fr: 'Image manquante\u202F: ' }

/**
 * Keeps the images that the deck can hold, with their addresses in the deck; remote ones become a labelled link.
 * Missing ones become their alternative text, under a line that says so where they stood alone.
 */
export function resolveImages(article: Article, language: string, find?: ImageLookup): Article {
  const locate: ImageLookup = find ?? (() => ({ problem: 'can\'t be found' }))
  const replaceImage = (image: Image, linked: boolean): PhrasingContent => {
    const line = lineOf(image, article)
    // Marp says there how a picture stands behind a slide.
    const label = image.alt?.replace(/^bg\b.*/, '').trim() || nameOf(image.url)
    const own = RE_REMOTE.test(image.url) && !isBadge(image) ? inProject(image.url, locate) : undefined
    if (own)
      return { ...image, url: own.url, data: { ...image.data, width: own.width, height: own.height } }
    if (RE_REMOTE.test(image.url)) {
      if (!isBadge(image)) {
        article.report.warn(
          line,
          `remote image ${brief(image.url)} becomes a link: save it beside the article to show it`,
        )
      }
      return linked ? text(label) : { type: 'link', url: image.url.replace(/^\/\//, 'https://'), children: [text(label)], position: image.position }
    }
    const found = locate(image.url)
    if ('problem' in found) {
      article.report.warn(line, `image ${brief(image.url)} ${found.problem}`)
      return text(label)
    }
    return { ...image, url: found.url, data: { ...image.data, width: found.width, height: found.height } }
  }
  const isOnWeb = ({ url }: Image) => RE_REMOTE.test(url) && !inProject(url, locate)
  const resolve = (node: Nodes, linked: boolean): Nodes[] => {
    if (node.data?.private)
      return [withoutImages(node)]
    if (find && isMissingPicture(node, find))
      return placeholder(node, replaceImage(node.children[0], false), language)
    // The link to a picture on the web says no more on a slide than that the picture isn't there.
    if (node.type === 'paragraph' && isPicture(node) && isOnWeb(node.children[0]))
      return [{ ...node, children: [replaceImage(node.children[0], false)], data: { ...node.data, missing: true } }]
    if (node.type === 'image')
      return [replaceImage(node, linked)]
    if (!('children' in node))
      return [node]
    const children = (node.children as Nodes[]).flatMap(child => resolve(child, linked || node.type === 'link'))
    return [{ ...node, children } as Nodes]
  }
  const children = article.tree.children.flatMap(block =>
    resolve(
      block.type === 'heading'
        ? withoutBadges(block)
        : isBadges(block)
          ? ({ ...block, data: { ...block.data, skipped: true } } as RootContent)
          : block,
      false,
    )) as RootContent[]
  return { ...article, tree: { ...article.tree, children } }
}

/** Folders and a name at the end of an address, at least, that tell a file of the project from another of that name. */
const LEAST_KNOWN = 2
/** Where hosts of projects keep their files: below the owner, the project and its branch. */
const RE_RAW
  = /^(?:raw\.githubusercontent\.com\/[^/]+\/[^/]+|(?:github|gitlab|codeberg)\.\w+\/[^/]+\/[^/]+(?:\/-)?\/(?:blob|raw|tree))\/(?:refs\/heads\/)?[^/]+\//i

/**
 * The file of the project that an address on the web means: articles often name the place where they were published.
 */
function inProject(url: string, locate: ImageLookup): FoundImage | undefined {
  const address = url.replace(/^(?:https?:)?\/\//i, '').split(/[?#]/)[0]!
  const isWhole = RE_RAW.test(address)
  const parts = address.replace(isWhole ? RE_RAW : /^[^/]*\//, '').split('/').filter(Boolean)
  const tries = isWhole ? 1 : Math.max(0, parts.length - LEAST_KNOWN + 1)
  for (let from = 0; from < tries; from++) {
    const found = locate(`/${parts.slice(from).join('/')}`)
    if (!('problem' in found))
      return found
  }
  return undefined
}

/** A heading's own words. */
function withoutBadges(heading: Heading): Heading {
  const words = (nodes: PhrasingContent[]): PhrasingContent[] => nodes.flatMap((node) => {
    if (node.type !== 'link')
      return node.type === 'image' && isBadge(node) ? [] : [node]
    const children = words(node.children)
    return children.length === 0 && node.children.length > 0 ? [] : [{ ...node, children } as PhrasingContent]
  })
  const children = words(heading.children)
  return plainText(children) === '' ? heading : { ...heading, children }
}

function isBadge({ url }: Image): boolean {
  return RE_REMOTE.test(url) && RE_BADGE.test(url)
}

/** Whether a block has nothing but badges: nobody presents them. */
function isBadges(block: RootContent): boolean {
  const imagesIn = (node: Nodes): Image[] =>
    node.type === 'image' ? [node] : 'children' in node ? (node.children as Nodes[]).flatMap(imagesIn) : []
  const images = block.type === 'paragraph' ? imagesIn(block) : []
  const words = images.reduce(
    (length, { alt }) => length - (alt ?? '').replace(/\s/g, '').length,
    plainText(block).replace(/\s/g, '').length,
  )
  return images.length > 0 && words === 0 && images.every(isBadge)
}

/** Whether a block is one image alone, and there is none. */
function isMissingPicture(node: Nodes, find: ImageLookup): node is Picture {
  return node.type === 'paragraph'
    && isPicture(node)
    && !RE_REMOTE.test(node.children[0].url)
    && 'problem' in find(node.children[0].url)
}

/** What stands for a missing picture: its file's name, and its words below. */
function placeholder(block: Picture, words: PhrasingContent, language: string): Paragraph[] {
  const [image] = block.children
  const name = text(`${missing[language.split('-')[0]!.toLowerCase()] ?? missing.en}${brief(nameOf(image.url))}`)
  const data = { ...block.data, missing: true }
  if (!image.alt?.trim())
    return [{ ...block, children: [name], data }]
  const together: PhrasingContent[] = [name, { type: 'break' }, words]
  return isShort(together)
    ? [{ ...block, children: together, data }]
    : [
        { ...block, children: [name], data },
        { type: 'paragraph', children: [words], position: block.position, data },
      ]
}

function nameOf(url: string): string {
  const [path = ''] = url.split(/[?#]/)
  if (url.startsWith('data:'))
    return 'image'
  const name = path.split('/').at(-1) ?? ''
  try {
    return decodeURIComponent(name) || 'image'
  }
  catch {
    return name || 'image'
  }
}

function brief(url: string): string {
  const line = url.replace(/\s+/g, ' ')
  return line.length > 80 ? `${line.slice(0, 79)}…` : line
}

/** Images replaced by their alternative texts. */
export function withoutImages<T extends Nodes>(node: T): T {
  if (!('children' in node))
    return node
  const children = (node.children as Nodes[])
    .map(child => child.type === 'image' ? text(child.alt ?? '') : withoutImages(child))
  return { ...node, children }
}
