/** README status badges, such as build status or version. */
import type { Heading, Image, Paragraph, PhrasingContent, RootContent } from 'mdast'
import { toPlainText, withData } from '../../model/nodes.ts'
import { isRemoteUrl, normalizeRemoteUrl } from '../../model/remote-url.ts'
import { findNodes, isParent, rewriteTree } from '../../model/tree.ts'

const RE_BADGE_HINT = /shields\.io|badge|travis-ci|codecov|coveralls|appveyor|\/actions\/workflows\//i
const RE_BADGE_HOST = /\b(?:shields|badge(?:s|n|size)?|travis-ci|codecov|coveralls|appveyor)\./
/** A badge service's own website has screenshots. */
const RE_WEBSITE_HOST = /^(?:about|blog|docs)\./
/** Image proxies and web archives have the original URL in their own. */
const RE_PROXIED_BADGE = /(?:\/|%2F)(?:img\.shields\.io|(?:api\.|secure\.)?travis-ci\.(?:org|com))(?:\/|%2F)/i
const RE_BADGE_SEGMENT = /\/badges?[/.]/i
const RE_BADGE_WORD = /badges?(?![a-z])|\/actions\/workflows\//i
const RE_PHOTO = /\.(?:jpe?g|webp|avif)$/i
const RE_SCREENSHOT = /\.(?:png|gif)$/i

export function isBadge(image: Image): boolean {
  const url = normalizeRemoteUrl(image.url)
  if (!isRemoteUrl(url) || !RE_BADGE_HINT.test(url)) return false
  if (!URL.canParse(url)) return true

  const { hostname, pathname, search } = new URL(url)
  if (RE_PHOTO.test(pathname)) return false
  if (RE_BADGE_HOST.test(hostname) && !RE_WEBSITE_HOST.test(hostname)) return true
  if (RE_PROXIED_BADGE.test(pathname + search)) return true

  // Nearly all badges are SVGs, so a word in a bitmap's name isn't enough.
  return RE_SCREENSHOT.test(pathname) ? RE_BADGE_SEGMENT.test(pathname) : RE_BADGE_WORD.test(pathname + search)
}

/** One known badge identifies a row of remote images, since many badge services are not listed. */
export function hasOnlyBadges(block: RootContent): boolean {
  const images = block.type === 'paragraph' || block.type === 'blockquote' ? findNodes(block, 'image') : []
  if (!images.some(isBadge) || !images.every(({ url }) => isRemoteUrl(url))) return false

  const countCharacters = (text: string) => text.replace(/\s/g, '').length
  return countCharacters(toPlainText(block)) === countCharacters(images.map(({ alt }) => alt).join(''))
}

/** Removes a heading's badges and the links around them, unless it has no other text. */
export function removeBadges(heading: Heading): Heading {
  const children = rewriteTree(heading.children, {
    enter(node) {
      if (node.type === 'link' && node.children.length > 0) return undefined
      return node.type === 'image' && isBadge(node) ? [] : node
    },
    exit: node => (isParent(node) && node.children.length === 0 ? [] : undefined),
  })
  return toPlainText(children) === '' ? heading : { ...heading, children }
}

const RE_WORD = /[\p{L}\p{N}]/u

/** Removes the badges that share a paragraph with links or text. The other links of a row stay off the slides. */
export function removeBlockBadges(block: RootContent): RootContent {
  if (!hasBadge(block)) return block

  const rest = rewriteTree(block, {
    enter: node => (node.type === 'paragraph' ? removeParagraphBadges(node) : undefined),
  })
  return rest.type === 'paragraph' && rest.children.every(node => isTextLink(node) || isSeparator(node))
    ? withData(rest, { skipped: true })
    : rest
}

function isTextLink(node: PhrasingContent): boolean {
  return node.type === 'link' && findNodes(node, 'image').length === 0
}

function isSeparator(node: PhrasingContent): boolean {
  return node.type === 'break' || (node.type === 'text' && !RE_WORD.test(node.value))
}

function hasBadge(block: RootContent): boolean {
  return findNodes(block, 'image').some(isBadge)
}

/** A badge in a sentence stays, as its alt text. */
function removeParagraphBadges(paragraph: Paragraph): Paragraph {
  if (!hasBadge(paragraph)) return paragraph

  const { children } = paragraph
  const isRemoved = (index: number) => isRowImage(children[index]) && !isInSentence(children, index)
  const kept = children.filter((node, index) => !isRemoved(index) && !(isSeparator(node) && isRemoved(index - 1)))

  const end = isRemoved(children.length - 1) ? kept.findLastIndex(node => !isSeparator(node)) + 1 : kept.length
  return RE_WORD.test(toPlainText(kept)) ? { ...paragraph, children: kept.slice(0, end) } : paragraph
}

/** Beside a known badge, any remote image that isn't a bitmap is taken for one. */
function isRowImage(node: PhrasingContent | undefined): boolean {
  if (node?.type === 'link') return node.children.length === 1 && isRowImage(node.children[0])
  if (node?.type !== 'image') return false

  const path = node.url.replace(/[?#].*/, '')
  return isBadge(node) || (isRemoteUrl(node.url) && !RE_PHOTO.test(path) && !RE_SCREENSHOT.test(path))
}

/** Whether the line of a child has words outside links. */
function isInSentence(children: PhrasingContent[], index: number): boolean {
  const texts = children.map(node => {
    if (node.type === 'link' || node.type === 'image') return ''
    if (node.type === 'break') return '\n'
    return node.type === 'text' ? node.value : toPlainText(node)
  })
  const before = texts.slice(0, index).join('').split('\n').at(-1)
  const [after] = texts.slice(index).join('').split('\n')
  return RE_WORD.test(`${before}${after}`)
}
