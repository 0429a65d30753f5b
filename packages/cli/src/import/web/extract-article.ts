/** Separates a page's article from its menus, banners and comments. */
import type { DefuddleResponse } from 'defuddle'
import type { ImportTarget } from '#formats/documents'
import type { Passage } from './find-lost-content.ts'
import Defuddle from 'defuddle'
import { parseHTML } from 'linkedom'
import { describeLosses, findLostPassages, listPassages } from './find-lost-content.ts'
import { createFrontmatter, findTitleHeading, readHeading } from './read-metadata.ts'

interface Article {
  content: Element
  frontmatter: Record<string, string | undefined>
}

/** defuddle's time grows with the square of this number. */
const MAX_CLEANED_ELEMENTS = 12_000
const MAX_LOST_SHARE = 1 / 3
/** What is around the article on any page. */
const FURNITURE = [
  'nav, dialog, button, [role="navigation"], [role="dialog"], [role="banner"], [role="contentinfo"], [role="search"]',
  ':is(header, footer, aside):not(article *, main *, section *, blockquote *, figure *)',
  '#header, #footer, #sidebar, #comments, #toc, .sidebar, .navbar, .comments, .toc, .headerlink',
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

function renameElement(element: Element, name: string): void {
  const renamed = element.ownerDocument.createElement(name)
  for (const { name, value } of element.attributes) renamed.setAttribute(name, value)
  for (const child of [...element.childNodes]) renamed.append(child)
  element.replaceWith(renamed)
}

/** Puts sections below the title. defuddle would merge the first two levels. */
function demoteHeadings(body: Element): void {
  if (!body.querySelector('h1')) return
  for (const heading of body.querySelectorAll('h1, h2, h3, h4, h5'))
    renameElement(heading, `h${Number(heading.localName[1]) + 1}`)
}

/** Markdown has no table that holds sections or other tables. */
function unwrapLayoutTables(body: Element): void {
  const blocks = [...body.querySelectorAll('table :is(table, h2, h3, pre)')]
  const tables = new Set(blocks.map(block => block.parentElement!.closest('table')))
  const parts = [...body.querySelectorAll('table, thead, tbody, tfoot, tr, td, th, caption')]

  for (const part of parts.filter(part => tables.has(part.closest('table')))) renameElement(part, 'div')
}

function countWords(passages: Iterable<Passage>): number {
  return [...passages].reduce((sum, { words }) => sum + words.length, 0)
}

/** Keeps all but the furniture if defuddle drops much of the page, as it does with lists of links or exercises. */
export function extractArticle(document: Document, target: ImportTarget): Article {
  const { body } = document
  const heading = findTitleHeading(document)
  const title = heading && readHeading(heading)

  heading?.remove()
  for (const gutter of body.querySelectorAll('.gutter, .rouge-gutter, .linenos, pre .lineno, pre .ln, .lntd:has(.lnt)'))
    gutter.remove()
  demoteHeadings(body)
  unwrapLayoutTables(body)

  const isTooLong = body.querySelectorAll('*').length > MAX_CLEANED_ELEMENTS
  const result = runDefuddle(
    isTooLong ? parseHTML(`<html>${document.head.outerHTML}<body></body></html>`).document : document,
  )
  const frontmatter = createFrontmatter(document, result, title)
  const cleaned = parseHTML(`<html><body>${result.content}</body></html>`).document.body

  const main = body.querySelector('main, [role="main"]') ?? body
  for (const element of main.querySelectorAll(FURNITURE)) element.remove()
  const passages = listPassages(main)
  const lost = findLostPassages(passages, cleaned)

  if (countWords(lost) > countWords(passages) * MAX_LOST_SHARE) {
    target.reportOmission(
      "the page's menus, header and footer. The rest is kept, so check for text that isn't the article's",
    )
    return { content: main, frontmatter }
  }

  for (const description of describeLosses(passages, lost)) target.reportOmission(description)
  return { content: cleaned, frontmatter }
}
