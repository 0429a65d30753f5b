import type { DefuddleResponse } from 'defuddle'
import { parseDate } from '#compiler/source'
import { isLocalPath, parseLanguageTag } from '#compiler/utils'
import { RE_MARK } from '#formats/web-page'

const RE_TITLE_SEPARATOR = / [|·•»–—-]+ | :: /

/** Without the sign of a link to the heading. */
export function readHeading(heading: Element): string {
  return heading.textContent
    .replace(/\s+/g, ' ')
    .replace(/[#¶§🔗]\s?$/u, '')
    .trim()
}

/**
 * Finds the heading that repeats the title, or the title without the site's name. A site's own heading comes before the
 * article's, so the later of two is the right one.
 */
export function findTitleHeading(document: Document): Element | undefined {
  const socialTitle = document.querySelector('meta[property="og:title"]')?.getAttribute('content') ?? ''
  const titles = [document.title, socialTitle].map(title => title.replace(/\s+/g, ' ').trim())
  const variants = titles.flatMap(title => {
    const parts = title.split(RE_TITLE_SEPARATOR)
    const withoutLast = title.slice(0, title.length - parts.at(-1)!.length).replace(/ \S+ $/, '')
    return [title, withoutLast, ...parts].filter(Boolean)
  })

  const headings = [...document.body.querySelectorAll('h1, h2')].slice(0, 5)
  const repeated = headings.findLast(heading => variants.includes(readHeading(heading)))
  const topLevel = document.body.querySelectorAll('h1')
  const only =
    topLevel.length === 1 && (!document.title || topLevel[0]!.closest('article, main')) ? topLevel[0] : undefined
  return [repeated, only].find(heading => heading && readHeading(heading).search(RE_MARK) < 0)
}

/** Leaves out a value that may be hidden, or is a local path. */
export function createFrontmatter(
  document: Document,
  metadata: DefuddleResponse,
  heading?: string,
): Record<string, string | undefined> {
  const fields = {
    title: heading || metadata.title,
    author: metadata.author,
    // Hugo gives a page without a date the year 1.
    date: parseDate(metadata.published.replace(/^0001.*|T\d.*/, '')),
    lang: parseLanguageTag(document.documentElement.getAttribute('lang') ?? metadata.language),
  }
  return Object.fromEntries(
    Object.entries(fields).filter(([, value]) => value && value.search(RE_MARK) < 0 && !isLocalPath(value)),
  )
}
