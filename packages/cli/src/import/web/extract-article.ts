/** Separates a page's article from its menus, banners and comments. */
import type { DefuddleResponse } from 'defuddle'
import type { ImportTarget } from '#formats/documents'
import type { ComparedPassage } from './find-lost-content.ts'
import Defuddle from 'defuddle'
import { parseHTML } from 'linkedom'
import { comparePassages, describeLosses } from './find-lost-content.ts'
import { normalizeMarkup } from './normalize-markup.ts'
import { createFrontmatter, findTitleHeading, readHeading } from './read-metadata.ts'

interface Article {
  content: Element
  frontmatter: Record<string, string | undefined>
}

/** defuddle's time grows with the square of this number. */
const MAX_CLEANED_ELEMENTS = 12_000
const MAX_DROPPED_SHARE = 1 / 3
const MIN_SENTENCE_WORDS = 6
/** What is around the article on any page. */
const FURNITURE = [
  'nav, dialog, button, [role="navigation"], [role="dialog"], [role="banner"], [role="contentinfo"], [role="search"]',
  ':is(header, footer, aside):not(article *, main *, section *, blockquote *, figure *)',
  ':is(#header, #footer, #sidebar, .sidebar, .navbar, #toc, .toc):not(:has(main, article)), #comments, div.comments',
  '.headerlink, .mw-editsection, .ad, .advertisement, .adsbygoogle, .share-buttons, .newsletter, .related-posts',
  ':is(div, section):is([id*="cookie" i], [class*="cookie" i], [id*="consent" i], [class*="consent" i]):not(:has(h1, h2, main, article))',
].join()

/** defuddle falls back on text in scripts, which the page doesn't show. It needs only the article's author and dates. */
export function removeScriptText(document: Document): void {
  for (const script of document.querySelectorAll('script')) {
    try {
      const data = JSON.parse(script.textContent, (key, value) =>
        /^(?:text|articleBody)$/.test(key) ? undefined : value,
      )
      script.textContent = JSON.stringify(data).replaceAll('<', '\\u003c')
      if (script.type === 'application/ld+json') document.head.append(script)
      else script.remove()
    } catch {
      script.remove()
    }
  }
}

function runDefuddle(document: Document): DefuddleResponse {
  // It prints the errors that it recovers from.
  const { error, warn } = console
  Object.assign(console, { error() {}, warn() {} })
  try {
    // With the page's URL, it would read some sites from their scripts and APIs.
    const options = { url: 'about:blank', useAsync: false, removeHiddenElements: false, removeSmallImages: false }
    return new Defuddle(document, options).parse()
  } finally {
    Object.assign(console, { error, warn })
  }
}

function countWords(passages: ComparedPassage[]): number {
  return passages.reduce((sum, { wordCount }) => sum + wordCount, 0)
}

/** A few words, such as a name, may be in the article by chance. */
function isInArticle({ isKept, wordCount, element }: ComparedPassage): boolean {
  return isKept && (wordCount >= MIN_SENTENCE_WORDS || /^(?:img|h\d)$/.test(element.localName))
}

/** A class such as `sidebar` may also be on the element that holds the article, to make room for one. */
function removeFurniture(main: Element, cleaned: Element, target: ImportTarget): void {
  const passages = comparePassages(main, cleaned)
  const article = passages.some(isInArticle) ? passages.filter(isInArticle) : passages
  const middle = article[Math.floor(article.length / 2)]?.element ?? main
  const textParents = new Set(article.map(({ element }) => element.localName === 'p' && element.parentElement))

  for (const element of main.querySelectorAll(FURNITURE)) {
    const isMarginNote = element.localName === 'aside' && textParents.has(element.parentElement)
    if (element.contains(middle) || isMarginNote) continue

    if (element.textContent.trim()) target.reportOmission('menus, buttons, banners, sidebars and comments')
    element.remove()
  }
}

/** Returns what defuddle dropped before the article's first sentence or after its last, unless that is much of the page. */
function findSurroundings(passages: ComparedPassage[]): Set<ComparedPassage> {
  const first = passages.findIndex(isInArticle)
  const last = passages.findLastIndex(isInArticle)

  const dropped = passages.filter(({ isKept }, index) => !isKept && (index < first || index > last))
  return new Set(countWords(dropped) > countWords(passages) * MAX_DROPPED_SHARE ? [] : dropped)
}

function parseDocument(html: string): Document {
  return parseHTML(`<html>${html}</html>`).document
}

/**
 * defuddle also drops asides, forms, lists of links and single words from the middle of an article. So it only tells
 * where the article starts and ends, and the page's own elements are used.
 */
export function extractArticle(document: Document, target: ImportTarget): Article {
  const { head, body } = document
  const heading = findTitleHeading(document)
  normalizeMarkup(body, heading)

  const isTooLong = body.querySelectorAll('*').length > MAX_CLEANED_ELEMENTS
  const result = runDefuddle(isTooLong ? parseDocument(`${head.outerHTML}<body></body>`) : document)
  const frontmatter = createFrontmatter(document, result, heading && readHeading(heading))
  const cleaned = parseDocument(`<body>${result.content}</body>`).body

  const main = body.querySelector('main, [role="main"]') ?? body
  heading?.remove()
  removeFurniture(main, cleaned, target)

  const firstHeading = main.querySelector('h2')
  if (firstHeading && readHeading(firstHeading) === frontmatter.title) firstHeading.remove()

  const passages = comparePassages(main, cleaned)
  const surroundings = findSurroundings(passages)
  for (const description of describeLosses(passages, surroundings)) target.reportOmission(description)

  for (const { nodes } of surroundings) nodes.forEach(node => node.remove())
  return { content: main, frontmatter }
}
