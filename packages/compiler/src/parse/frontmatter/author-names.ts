import { COMMENT_PATTERN } from '../../model/html-comments.ts'
import { collapseWhitespace } from '../../text/collapse-whitespace.ts'

/** A Markdown or HTML link. */
const RE_LINK = /\[([^\]]+)\]\((?:[^()]|\([^)]*\))*\)|<a\b[^<>]*>([\s\S]*?)<\/a\s*>/gi
const RE_EMAIL = /\s*<[^\s<>][^\s<>@]*@[^\s<>]+>/g
/** A name of at least two words. */
const RE_NAME = /^\p{Lu}[\p{L}'’.-]*(?: \p{L}[\p{L}'’.-]*)+$/u
const RE_NAME_SEPARATOR = /[,;&]|\s(?:and|et|und|y|e|och|en)\s/i
const ELEMENTS = '[abiup]|em|strong|span|small|sup|sub|code|font|big|mark|cite|abbr|nobr|div'
const RE_ELEMENT = new RegExp(`<(${ELEMENTS})(?:\\s[^<>]*)?>((?:(?!<\\1[\\s>])[\\s\\S])*?)</\\1\\s*>`, 'gi')
/** A superscript affiliation marker. */
const RE_AFFILIATION = /<sup\b[^<>]*>[\s\d,*†‡§¶]*<\/sup\s*>/gi
const RE_COMMENT_OR_IMAGE = new RegExp(`${COMMENT_PATTERN}|<img\\b[^<>]*>`, 'gi')

/** Removes inline HTML: `The <em>small</em> pond` → The small pond. Unclosed tags are text: "The <title> element". */
export function stripHtml(text: string): string {
  if (!text.includes('<')) return text
  let content = text
    .replace(RE_AFFILIATION, '')
    .replace(RE_COMMENT_OR_IMAGE, '')
    .replace(/\s*<br\s*\/?>\s*/gi, ', ')
  // Repeat for nested elements.
  for (let before = ''; before !== content;) {
    before = content
    content = content.replace(RE_ELEMENT, '$2')
  }
  return collapseWhitespace(content)
}

/** Removes the targets of links, and e-mail addresses in angle brackets. All other text stays. */
export function removeAddresses(text: string): string {
  return text.replace(RE_LINK, '$1$2').replace(RE_EMAIL, '')
}

/** Extracts names from author fields such as "[Ann](…) (host), [Bob](…)" or "Ann <ann@example.org>". */
export function parseAuthorNames(authors: readonly string[]): string[] {
  return authors.flatMap(author => {
    const names: string[] = []
    let from = 0
    for (const { 0: link, 1: markdown, 2: html, index } of author.matchAll(RE_LINK)) {
      names.push(...extractNames(author.slice(from, index)), collapseWhitespace(stripHtml(markdown ?? html ?? '')))
      from = index + link.length
    }

    return from > 0
      ? [...names, ...extractNames(author.slice(from))].filter(Boolean)
      : [stripHtml(author).replace(RE_EMAIL, '')]
  })
}

/** Finds the names in the text between links. */
function extractNames(text: string): string[] {
  return text
    .replace(/\([^()]*\)/g, '')
    .split(RE_NAME_SEPARATOR)
    .map(part => stripHtml(part).trim())
    .filter(part => RE_NAME.test(part))
}
