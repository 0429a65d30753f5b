import type { Code } from 'mdast'
import type { Article } from '../model/article.ts'
import { getStartLine } from '../model/nodes.ts'
import { findNodes } from '../model/tree.ts'
import { listAnswers, listPublicBlocks } from '../transform/public-content.ts'
import { isRelevantOption } from './report-unused-options.ts'

/** Diagram languages that other tools draw. */
const RE_DIAGRAM_LANGUAGE =
  /^\W*(?:kroki-)?(plantuml|puml|dot|graphviz|d2|ditaa|goat|nomnoml|svgbob|tikz|vega(?:-?lite)?|wavedrom)(?![\w-])/i

const PRESENTERM_WARNING =
  'presenterm’s file block is shown as it is written. To show the file, write an empty block that starts with ```go file=a.go#L9-L11'

const EMPTY_MESSAGE = 'this code block is empty. Add its code, name a file with file=, or remove it'

/** An option such as `src=` can stand for the code, and a mark may have been all that the block had. */
function hasLostContent({ data }: Code): boolean {
  return data?.hadMarks === true || (data?.options ?? []).some(({ name }) => isRelevantOption(name))
}

function reportBlock(code: Code, article: Article): void {
  const { report } = article
  const line = getStartLine(code, article)
  const { lang, value, data } = code

  if (data?.problem) {
    report.warn(line, data.problem, 'include-not-found')
  } else if (value.trim() === '') {
    report[hasLostContent(code) ? 'warn' : 'notify'](line, EMPTY_MESSAGE, 'empty-code-block')
  } else if (lang === 'file' && /^path:/m.test(value)) {
    report.warn(line, PRESENTERM_WARNING, 'unsupported-markup')
  }

  const diagram = RE_DIAGRAM_LANGUAGE.exec(lang ?? '')?.[1]
  if (diagram) {
    const message = `Podium doesn't draw ${diagram}, so its source is shown. Use Mermaid, or an image of the diagram`
    report.notify(line, message, 'diagram-as-code')
  }
}

/** Reports the public code blocks that don't show what their author expects. */
export function reportCodeBlocks(article: Article): void {
  for (const code of findNodes([...listPublicBlocks(article), ...listAnswers(article)], 'code')) {
    if (!code.data?.private) reportBlock(code, article)
  }
}
