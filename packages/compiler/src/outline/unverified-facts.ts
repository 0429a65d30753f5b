/** An `<!-- unverified: … -->` comment names a fact that a model got wrong. While that fails, no output is made. */
import type { DiagnosticCode } from '../model/diagnostic-codes.ts'
import type { Reporter } from '../model/diagnostics.ts'
import type { Slide } from '../model/slide.ts'
import type { CheckedSlide } from './check-outline.ts'
import type { OutlineComment } from './read-outline.ts'
import { isScript } from '../model/scripts.ts'
import { collapseWhitespace } from '../text/collapse-whitespace.ts'
import { findRemarks } from './answer/find-scaffolding.ts'
import { printContent } from './revision/read-contents.ts'

/** A number, a quotation, a formula or a line of code that the article lacks, or a model's remark. */
export interface FailedFact {
  /** As `adds:` would declare it. */
  text: string
  /** A line of the outline on its slide. */
  slideLine: number
  /** A comment on that slide names it. */
  isUnverified: boolean
}

export interface FactProblem {
  fact: string
  code: DiagnosticCode
  message: string
  line: number
  /** Set for a drawing's file. */
  file?: string
}

export interface FactReporter {
  readonly failed: FailedFact[]
  warn: (slideLine: number, problem: FactProblem) => void
  /** Notes a fact of a slide whose citation is missing or broken, which already has a warning. */
  record: FactReporter['warn']
  /** A fact that is still on a slide hasn't passed just because the slide's citation is gone or broken. */
  reportUnchecked: (slide: Slide, checked: CheckedSlide) => void
  reportRemarks: (markdown: string) => void
}

const RE_TOKEN = /\p{L}+|\p{N}+(?:[.,]\d+)*/gu
const RE_QUANTITY = /^(\p{N}\S*) \p{L}+$/u
const RE_ADDS_HINT = /, or declare it with <!-- adds: … -->$/

function joinTokens(text: string): string {
  return text.toLowerCase().match(RE_TOKEN)?.join(' ') ?? collapseWhitespace(text)
}

/** A quantity is found whatever the spelling of its unit. */
export function mentionsFact(text: string, fact: string): boolean {
  return ` ${joinTokens(text)} `.includes(` ${joinTokens(fact).replace(RE_QUANTITY, '$1')} `)
}

export function createFactReporter(report: Reporter, findComments: (line: number) => OutlineComment[]): FactReporter {
  const failed: FailedFact[] = []
  const listUnverified = (line: number) => findComments(line).filter(({ name }) => name === 'unverified')
  const isNamed = (fact: string, line: number) => listUnverified(line).some(({ value }) => mentionsFact(value, fact))

  function record(slideLine: number, { fact }: FactProblem): void {
    failed.push({ text: collapseWhitespace(fact), slideLine, isUnverified: isNamed(fact, slideLine) })
  }

  function warn(slideLine: number, problem: FactProblem): void {
    const { fact, code, message, line, file } = problem
    record(slideLine, problem)
    if (!isNamed(fact, slideLine)) return report.warn(line, message, code, file)

    const fix = 'or change "unverified:" to "adds:" on its slide'
    report.warn(line, `${message.replace(RE_ADDS_HINT, '')}, ${fix}`, 'unverified', file)
  }

  function reportUnchecked({ source, notes }: Slide, { lines }: CheckedSlide): void {
    const texts = [
      ...lines.flatMap(({ node, text }) => [text, printContent(node)]),
      ...notes.filter(isScript).map(printContent),
    ]
    for (const { value, line } of listUnverified(source.first)) {
      const message = `"${value}" can't be checked without a citation. Correct the slide's from:`
      if (texts.some(text => mentionsFact(text, value))) warn(line, { fact: value, code: 'unverified', message, line })
    }
  }

  function reportRemarks(markdown: string): void {
    for (const { text, line, message } of findRemarks(markdown)) {
      if (isNamed(text, line)) warn(line, { fact: text, code: 'unverified', message, line })
    }
  }

  return { failed, warn, record, reportUnchecked, reportRemarks }
}
