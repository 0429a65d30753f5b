/** Compares a slide's links with the article's. */
import type { Nodes } from 'mdast'
import type { CitableBlock } from './cited-article.ts'
import { findNodes } from '../model/tree.ts'
import { getLeafText } from '../text/prose/words.ts'

/** A link on a slide. */
export interface SlideLink {
  url: string
  text: string
  /** The texts of the article's links to the same page, one on each line. */
  articleText: string
}

export interface ArticleLinks {
  has: (url: string) => boolean
  /** Removes the URLs that a text spells out. One without its scheme must start a URL of the article. */
  removeUrls: (text: string) => string
  listSlideLinks: (node: Nodes) => SlideLink[]
}

const RE_WEB_URL = /https?:\/\/\S+/g
/** A URL without its scheme. */
const RE_BARE_URL = /(?<![\w.-])[\w-]+(?:\.[\w-]+)+(?:\/[\w./#?=&%~-]*\w)?/g
const RE_URL_NUMBER = /\d+(?:\.\d+)*/g
const RE_URL_BOUNDARY = /^(?:[/?#]|$)/

export function normalizeUrl(url: string): string {
  return url.toLowerCase().replace(/^https?:\/\/(?:www\.)?|\/$/g, '')
}

/** The numbers that the text of a link repeats from its URL, as in "PR 1234". The URL has a check of its own. */
export function listUrlNumbers({ url, text }: SlideLink): string[] {
  const inUrl = new Set(url.match(RE_URL_NUMBER))
  return text.match(RE_URL_NUMBER)?.filter(number => inUrl.has(number)) ?? []
}

export function indexArticleLinks(blocks: readonly CitableBlock[]): ArticleLinks {
  const texts = new Map<string, string>()
  for (const link of blocks.flatMap(({ node }) => findNodes(node, 'link'))) {
    const url = normalizeUrl(link.url)
    texts.set(url, `${texts.get(url) ?? ''}${getLeafText(link).replace(RE_WEB_URL, '')}\n`)
  }

  const startsUrl = (start: string) =>
    [...texts.keys()].some(url => url.startsWith(start) && RE_URL_BOUNDARY.test(url.slice(start.length)))

  return {
    has: url => texts.has(normalizeUrl(url)),
    removeUrls: text =>
      text.replace(RE_WEB_URL, '').replace(RE_BARE_URL, url => (startsUrl(normalizeUrl(url)) ? '' : url)),
    listSlideLinks: node =>
      findNodes(node, 'link').map(link => ({
        url: link.url,
        text: getLeafText(link).replace(RE_WEB_URL, ''),
        articleText: texts.get(normalizeUrl(link.url)) ?? '',
      })),
  }
}
