/** Every character that CommonMark and GFM show must be in the reading view, unless a diagnostic names its line. */
import type { DiagnosticCode } from '../../src/model/diagnostic-codes.ts'
import type { ReadingPassage } from '../../src/output/reading-view/create-reading-view.ts'
import type { TextRun } from './commonmark-text.ts'
import { buildReadingView } from '../../src/build-reading-view.ts'
import { compile } from '../../src/compile.ts'
import { getHtmlText, listShownText, toComparableText } from './commonmark-text.ts'

export interface LostText extends TextRun {
  /** The code of the diagnostic that names the line on which the loss starts. */
  reportedAs?: string
}

/** These say that text is shown, so they explain no loss. */
const UNRELATED_CODES: DiagnosticCode[] = ['dialect-not-selected', 'excess-cells']

function getPassageText({ titleHtml, leadHtml, bodyHtml, question = '', choices, answerHtml }: ReadingPassage): string {
  return getHtmlText(titleHtml + leadHtml + bodyHtml) + question + choices.join('') + getHtmlText(answerHtml)
}

export function getReadingText(source: string, file: string): string {
  const { title, passages } = buildReadingView(source, { file })
  return toComparableText(title + passages.map(getPassageText).join(''))
}

const hasText = ({ text }: TextRun) => text !== ''

/** Looks for each run after the one before it. Returns the missing runs, with neighbours in one group. */
function findMissingRuns(runs: TextRun[], readingText: string): TextRun[][] {
  const groups: TextRun[][] = [[]]
  let cursor = 0

  for (const [position, run] of runs.entries()) {
    const index = readingText.indexOf(run.text, cursor)
    const end = index + run.text.length
    const group = groups.at(-1)!

    // A lost `.` also occurs further down, and going there would blame the runs in between.
    const isPassed = ({ text }: TextRun) =>
      readingText.slice(cursor, end).includes(text) && !readingText.includes(text, end)
    const mayBeChance = () => run.text.length === 1 || (index > cursor && runs.slice(position + 1).some(isPassed))

    // A lost `^` may be found inside the next run that is shown.
    const isOverlapped = ({ text }: TextRun) =>
      readingText.slice(cursor, index + text.length).includes(text) && !readingText.includes(text, end)
    const isInLaterRun = run.text.length === 1 && index > cursor && runs.slice(position + 1).some(isOverlapped)

    if (!hasText(run) || index < 0 || isInLaterRun || (group.some(hasText) && mayBeChance())) {
      group.push(run)
    } else {
      cursor = end
      groups.push([])
    }
  }

  return groups.filter(group => group.some(hasText))
}

/**
 * Lists the text that the reading view leaves out, changes or moves.
 * @throws {ArticleError} if Podium refuses the article
 */
export function findLostText(source: string, file: string): LostText[] {
  const readingText = getReadingText(source, file)
  const findGroups = (hasOwnSyntax: boolean) =>
    listShownText(source, { hasOwnSyntax }).flatMap(runs => findMissingRuns(runs, readingText))

  // What looks like a formula may be two prices, with half of an emphasis between them.
  const groups = findGroups(true)
  if (groups.length === 0 || findGroups(false).length === 0) return []

  const { warnings, notices } = compile(source, { file })
  const diagnostics = [...notices, ...warnings].filter(({ code }) => !UNRELATED_CODES.includes(code))
  const codes = new Map(diagnostics.map(({ line, code }) => [line, code]))

  return groups.flatMap(group => {
    let reportedAs: string | undefined
    return group.flatMap(run => {
      reportedAs ??= codes.get(run.line)
      return hasText(run) ? [{ ...run, reportedAs }] : []
    })
  })
}
