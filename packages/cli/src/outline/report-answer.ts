import type { DiagnosticCode } from '#compiler'
import type { Removal } from '#compiler/outline'
import type { CheckedDraft } from './check-answer.ts'
import type { SavedOutline } from './outline-file.ts'
import type { ModelCommand } from './run-model-command.ts'
import {
  END_MARKER,
  findVersion,
  getStatus,
  hasNewScript,
  isRedrawnChart,
  isUnchangedIn,
  listAdditions,
  listChangedKeys,
  listLostBlocks,
  listLostDirectives,
  listRemarks,
  listSlides,
} from '#compiler/outline'
import { isWrongResult } from '#compiler/utils'
import { quoteArgument } from '../format-shell-command.ts'
import { formatCount, logSummary, logWarning } from '../log/log.ts'
import { MAX_ATTACHMENTS } from './attachments/limits.ts'
import { countSlides } from './check-answer.ts'

interface ReportContext extends SavedOutline {
  /** Of all rounds. */
  answers: CheckedDraft[]
  original?: CheckedDraft
  output: string
  command: ModelCommand
}

const MAX_EXCERPT_LENGTH = 80
const UNCHECKED_CODES: readonly DiagnosticCode[] = ['labels-not-checked', 'translation-not-checked']

export function quoteExcerpt(text: string): string {
  const line = text.replace(/[\s\p{Cc}]+/gu, ' ').trim()
  return `"${line.length > MAX_EXCERPT_LENGTH ? `${line.slice(0, MAX_EXCERPT_LENGTH)}…` : line}"`
}

export function describeRemoval({ text, reason }: Removal): string {
  return `removed ${quoteExcerpt(text)}: ${reason}`
}

function logList(heading: string, items: string[]): void {
  if (items.length > 0) logSummary(`\n${heading}:\n${items.map(item => `  ${item}`).join('\n')}`)
}

function listNewAdditions({ saved }: CheckedDraft, earlier?: CheckedDraft): { line: number; message: string }[] {
  const known = listAdditions(earlier?.saved.text ?? '')
  return listAdditions(saved.text)
    .filter(addition => !known.some(({ title, value }) => title === addition.title && value === addition.value))
    .map(({ line, title, value }) => ({ line, message: value ?? `all of ${quoteExcerpt(title)} (from: none)` }))
}

/** A repair can silence a warning by declaring the fact, or by dropping its slide. */
function reportRepairs(answer: CheckedDraft, { answers, output }: ReportContext): void {
  const first = answers[0]!
  const declared = answers.flatMap((round, index) =>
    round.isRepair ? listNewAdditions(round, answers[index - 1]) : [],
  )
  for (const { line, message } of listNewAdditions(answer, first)) {
    if (declared.some(addition => addition.message === message))
      logWarning(`${output}:${line}: a repair exempted ${message} from the check. Verify it`)
  }

  const dropped = countSlides(first) - countSlides(answer)
  if (dropped > 0) logWarning(`a repair dropped ${formatCount(dropped, 'slide')}`)
  if (first.lacksEndMarker) logWarning(`the answer lacks the line ${END_MARKER}, so check that the talk is complete`)
}

/** Names the slides whose change was undone in some round, and never made again. */
function listUndoneChanges(answer: CheckedDraft, answers: CheckedDraft[]): string[] {
  const messages = new Map<number, string>()
  for (const { draft, regressions } of answers) {
    for (const { index, reason } of regressions) {
      const section = draft.sections[index]!
      const version = findVersion(section, answer.draft)
      if (!version || version.script !== section.script || !isUnchangedIn(section, draft, answer.draft)) continue

      const position = answer.draft.sections.indexOf(version)
      const [number] = answer.numbers.bySection[position]!
      const name = number ? `slide ${number}` : quoteExcerpt(section.publicText)
      messages.set(position, `${name} stays as it was, because the model's new version ${reason}`)
    }
  }
  return [...messages].sort(([a], [b]) => a - b).map(([, message]) => message)
}

function listLosses({ draft, numbers }: CheckedDraft): string[] {
  return draft.sections.flatMap((section, index) => {
    const { origin, publicText } = section
    if (!origin || getStatus(section, draft) !== 'changed') return []

    const losses = [listLostBlocks, listLostDirectives].flatMap(list => list(publicText, origin.publicText))
    return losses.map(loss => `${String(numbers.bySection[index]![0] ?? '').padStart(2)}  ${loss}`)
  })
}

function listUnchecked(answer: CheckedDraft, { original, output }: ReportContext): string[] {
  const { notices, slides } = answer.saved.compiled!.deck
  const unchecked: { line?: number; message: string }[] = [
    ...listNewAdditions(answer, original),
    ...notices.filter(({ code }) => UNCHECKED_CODES.includes(code)),
    ...slides
      .filter(({ config }) => config.scene !== undefined)
      .map(({ source }) => ({ line: source.first, message: "an animation's input and outcome" })),
  ]
  return unchecked.map(({ line = 1, message }) => `${output}:${line}: ${message}`)
}

function listRedrawnTitles({ saved }: CheckedDraft): string[] {
  const { deck } = saved.compiled!
  return listSlides(deck).flatMap(({ title }, index) =>
    isRedrawnChart(deck.slides[index]!) ? `${String(index + 1).padStart(2)}  ${title}` : [],
  )
}

function listNewRemarks({ saved, shown, remark }: CheckedDraft, output: string): string[] {
  const remarks = listRemarks(saved.text)
    .filter(({ source }) => shown.text.includes(source))
    .map(({ line, text }) => `${output}:${line}: ${text}`)
  return remark ? [...remarks, `Left out, around the drawings: ${quoteExcerpt(remark)}`] : remarks
}

function listChangedFields({ draft: { author, fields } }: CheckedDraft): string[] {
  const keys = author ? listChangedKeys(author.fields, fields) : []
  return keys.map(key => `${key}: ${fields.get(key) ?? '(removed)'}`)
}

/** Lists each slide with its number, and the labels that have changed. */
function listTitles({ draft, numbers, saved }: CheckedDraft): string[] {
  const titles = listSlides(saved.compiled!.deck).map(({ title }) => title)

  const rows = draft.sections.flatMap((section, index) => {
    const status = getStatus(section, draft)
    const formatRow = (number: string, title = '') =>
      `${number.padStart(2)}  ${draft.author ? status.padEnd(9) : ''}${title}`

    const own = numbers.bySection[index]!
    if (own.length > 0) return own.map(number => formatRow(String(number), titles[number - 1]))

    const heading = (section.publicText || section.origin!.publicText).split('\n')[0]!
    return status === 'kept' || !draft.author ? [] : formatRow('', heading.replace(/^## /, ''))
  })

  const hasOwnEnding = numbers.bySection.flat().includes(titles.length)
  return hasOwnEnding
    ? rows
    : [...rows, `${String(titles.length).padStart(2)}  ${draft.author ? 'kept     ' : ''}${titles.at(-1)}`]
}

function describeScripts({ draft }: CheckedDraft): string {
  const count = draft.sections.filter(hasNewScript).length
  return count > 0 ? `, ${formatCount(count, 'script')}${draft.author ? ' changed' : ''}` : ''
}

function logNextSteps({ saved }: CheckedDraft, { output, command }: ReportContext): void {
  const path = quoteArgument(output)
  const attach = command.attach ? ` --attach ${quoteArgument(command.attach)}` : ''
  const { maxImages = MAX_ATTACHMENTS } = command
  const limit = maxImages < MAX_ATTACHMENTS ? ` --max-images ${maxImages}` : ''
  const revise = `npx podium outline ${path} --with ${quoteArgument(command.command)}${attach}${limit} --ask "Simplify slide 2"`

  logSummary(`\nMeaning is not checked. To compare the slides with the article, run: npx podium check ${path} --review`)
  logSummary(`To ask for a change, run: ${revise}`)
  const condition = saved.problems.some(isWrongResult) ? ', correct the slides with an unverified: comment, then' : ','
  logSummary(`To export a PDF${condition} run: npx podium export ${path}`)
  logSummary(`To present, run: npx podium present ${path}`)
}

/** Prints what the author must know about the saved answer. */
export function reportAnswer(answer: CheckedDraft, context: ReportContext): void {
  const { answers, output, action, backup } = context
  const { deck } = answer.saved.compiled!

  const removed = answer.removals.map(describeRemoval)
  const removedElsewhere = new Set(answers.flatMap(({ removals }) => removals.map(describeRemoval)))
  for (const message of removed) {
    removedElsewhere.delete(message)
    logWarning(message)
  }
  for (const { file = output, line = 1, message } of answer.saved.problems) logWarning(`${file}:${line}: ${message}`)
  listUndoneChanges(answer, answers).forEach(logWarning)
  reportRepairs(answer, context)

  const duration = deck.duration ?? formatCount(deck.minutes, 'minute')
  logSummary(`${action} ${output}: ${formatCount(deck.slides.length, 'slide')}, ${duration}${describeScripts(answer)}`)
  if (backup) logSummary(`The previous version is in ${backup}`)
  logList('In other rounds', [...removedElsewhere])
  logList("Not checked against the article's facts", listUnchecked(answer, context))
  logList("Redrawn charts, to compare with the article's figures", listRedrawnTitles(answer))
  logList("The model's remarks", listNewRemarks(answer, output))
  logList('Sections that no slide cites', deck.uncitedSections)
  logList('Changed front matter', listChangedFields(answer))
  logList('No longer on the changed slides', listLosses(answer))
  logList('Slides', listTitles(answer))
  logNextSteps(answer, context)
}
