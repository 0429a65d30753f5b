import type { Article } from '../model/article.ts'
import type { Slide } from '../model/slide.ts'
import { getStartLine } from '../model/nodes.ts'
import { getSlideBlocks } from '../model/slide.ts'
import { findNodes } from '../model/tree.ts'
import { collapseWhitespace } from '../text/collapse-whitespace.ts'

/** After a dollar sign, it is an expression of a GitHub workflow. */
const RE_VARIABLE = /(?<!\$)\{\{-?\s*[\p{L}_.$][^{}]{0,200}\}\}/gu
const RE_RAW_BLOCK = /\{%-?\s*raw\b[\s\S]*?(?:endraw|$)/g

/** Reports each template variable on the slides once. It stays in its sentence, because it may be meant as text. */
export function reportTemplateVariables(slides: Slide[], article: Article, source: string): void {
  const skipped = new Set(source.match(RE_RAW_BLOCK)?.join().match(RE_VARIABLE))

  for (const slide of slides) {
    for (const text of findNodes([...slide.title, ...getSlideBlocks(slide), ...(slide.footnotes ?? [])], 'text')) {
      for (const [tag] of text.value.matchAll(RE_VARIABLE)) {
        if (skipped.has(tag)) continue
        skipped.add(tag)

        const line = text.position ? getStartLine(text, article) : slide.source.first
        const message = `${collapseWhitespace(tag)} appears as written. Replace it with its value, or put it in backticks`
        article.report.notify(line, message, 'unsupported-markup')
      }
    }
  }
}
