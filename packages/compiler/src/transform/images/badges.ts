/** README status badges, such as build status or version. */
import type { Heading, Image, RootContent } from 'mdast'
import type { LayoutRules } from '../../model/layout-rules.ts'
import { toPlainText } from '../../model/nodes.ts'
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

export function isBadge(image: Image, rules: LayoutRules): boolean {
  const url = normalizeRemoteUrl(image.url)
  if (!isRemoteUrl(url) || !RE_BADGE_HINT.test(url)) return false
  if (!rules.parsesBadgeUrls || !URL.canParse(url)) return true

  const { hostname, pathname, search } = new URL(url)
  if (RE_PHOTO.test(pathname)) return false
  if (RE_BADGE_HOST.test(hostname) && !RE_WEBSITE_HOST.test(hostname)) return true
  if (RE_PROXIED_BADGE.test(pathname + search)) return true

  // Nearly all badges are SVGs, so a word in a bitmap's name isn't enough.
  return RE_SCREENSHOT.test(pathname) ? RE_BADGE_SEGMENT.test(pathname) : RE_BADGE_WORD.test(pathname + search)
}

/** One known badge identifies a row of remote images, since many badge services are not listed. */
export function hasOnlyBadges(block: RootContent, rules: LayoutRules): boolean {
  const images = block.type === 'paragraph' || block.type === 'blockquote' ? findNodes(block, 'image') : []
  if (!images.some(image => isBadge(image, rules)) || !images.every(({ url }) => isRemoteUrl(url))) return false

  const countCharacters = (text: string) => text.replace(/\s/g, '').length
  return countCharacters(toPlainText(block)) === countCharacters(images.map(({ alt }) => alt).join(''))
}

/** Removes a heading's badges and the links around them, unless it has no other text. */
export function removeBadges(heading: Heading, rules: LayoutRules): Heading {
  const children = rewriteTree(heading.children, {
    enter(node) {
      if (node.type === 'link' && node.children.length > 0) return undefined
      return node.type === 'image' && isBadge(node, rules) ? [] : node
    },
    exit: node => (isParent(node) && node.children.length === 0 ? [] : undefined),
  })
  return toPlainText(children) === '' ? heading : { ...heading, children }
}
