/** `[Ann](…)`, and `<a href="…">Ann</a>` of sites that put HTML into their front matter. */
const RE_LINK = /\[([^\]]+)\]\((?:[^()]|\([^)]*\))*\)|<a\b[^<>]*>([\s\S]*?)<\/a\s*>/gi
/** A name of two words or more, as it stands between links. */
const RE_NAME = /^\p{Lu}[\p{L}'’.-]*(?: \p{L}[\p{L}'’.-]*)+$/u
const RE_BETWEEN = /[,;&]|\s(?:and|et|und|y|e|och|en)\s/i
const ELEMENTS = '[abiup]|em|strong|span|small|sup|sub|code|font|big|mark|cite|abbr|nobr|div'
const RE_ELEMENT = new RegExp(`<(${ELEMENTS})(?:\\s[^<>]*)?>((?:(?!<\\1[\\s>])[\\s\\S])*?)</\\1\\s*>`, 'gi')
/** The number of a place of work, above the line. */
const RE_NUMBER = /<sup\b[^<>]*>[\s\d,*†‡§¶]*<\/sup\s*>/gi

/**
 * The words of a text that has HTML for a page: `The <em>small</em> pond` → The small pond.
 * What isn't closed is a word: "The <title> element".
 */
export function withoutHtml(text: string): string {
  if (!text.includes('<'))
    return text
  let words = text
    .replace(RE_NUMBER, '')
    .replace(/<!--[\s\S]*?-->|<img\b[^<>]*>/gi, '')
    .replace(/\s*<br\s*\/?>\s*/gi, ', ')
  // Elements stand in one another.
  for (let before = ''; before !== words;) {
    before = words
    words = words.replace(RE_ELEMENT, '$2')
  }
  return words.replace(/\s+/g, ' ').trim()
}

/**
 * The names of an article's authors, where its front matter has them as links with remarks between them: "[Ann](…)
 * (host), [Bob](…)"; or with their address: "Ann <ann@example.org>".
 */
export function authorNames(authors: readonly string[]): string[] {
  return authors.flatMap((author) => {
    const names: string[] = []
    let from = 0
    const between = (words: string) =>
      words
        .replace(/\([^()]*\)/g, '')
        .split(RE_BETWEEN)
        .map(word => withoutHtml(word).trim())
        .filter(word => RE_NAME.test(word))
    for (const { 0: link, 1: markdown, 2: html, index } of author.matchAll(RE_LINK)) {
      names.push(...between(author.slice(from, index)), withoutHtml(markdown ?? html ?? '').replace(/\s+/g, ' ').trim())
      from = index + link.length
    }
    return from > 0
      ? [...names, ...between(author.slice(from))].filter(Boolean)
      : [withoutHtml(author).replace(/\s*<[^\s<>][^\s<>@]*@[^\s<>]+>/g, '')]
  })
}
