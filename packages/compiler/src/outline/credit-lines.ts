import type { Link } from 'mdast'
import type { Article } from '../model/article.ts'
import type { Slide } from '../model/slide.ts'
import type { SlideLine } from './slide-lines.ts'
import { createText, getStartLine } from '../model/nodes.ts'
import { listCredits } from '../model/slide-credits.ts'
import { createParagraph } from '../model/slide.ts'
import { findNodes } from '../model/tree.ts'
import { parseMarkdown } from '../parse/markdown/parse.ts'
import { listAutolinks } from './answer/allowlist.ts'

const RE_STOCK_WORD =
  /\b(?:adapted|approximate|credit|data|example|figure|image|not|photo|redrawn|scale|simplified|simulated|source|to|value)s?\b/gi

/** A credit is plain text, but the audience can follow any address that it spells out. */
export function listCreditUrls(text: string): string[] {
  const tree = parseMarkdown(text)
  const links = findNodes(tree, 'link').map(({ url }) => url)
  const others = listAutolinks(text).filter(url => !links.some(link => link.startsWith(url)))
  return [...links, ...others]
}

/** In capitals, a stock word would count as a name. */
export function lowercaseStockWords(line: SlideLine): SlideLine {
  return { ...line, text: line.text.replace(RE_STOCK_WORD, word => word.toLowerCase()) }
}

function createCreditLine(text: string, line: number): SlideLine {
  const links = listCreditUrls(text).map((url): Link => ({ type: 'link', url, children: [] }))
  return { node: createParagraph([createText(text), ...links]), text, line, isQuoted: false, isDiagram: false }
}

/** Lists the credits of an outline's draft slide, whose config doesn't have those with `this` yet. */
export function listCreditLines({ config, source }: Slide, article: Article): SlideLine[] {
  const headingLines = findNodes(article.tree, 'heading').map(heading => getStartLine(heading, article))
  const end = headingLines.find(line => line > source.first) ?? Infinity
  const credits = listCredits(article).filter(({ line }) => line >= source.first && line < end)

  const own = credits.filter(({ nthSlide }) => nthSlide).map(({ text, line }) => createCreditLine(text, line))
  return config.credit ? [createCreditLine(config.credit, credits[0]?.line ?? source.first), ...own] : own
}
