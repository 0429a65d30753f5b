/** Stops at markup that is meant to keep text private and doesn't. A warning would still let a command publish it. */
import type { Code, Html, RootContent } from 'mdast'
import type { DiagnosticCode } from '../../model/diagnostic-codes.ts'
import type { BodyContext } from '../context.ts'
import { ArticleError } from '../../model/diagnostics.ts'
import { hasExerciseField } from '../../model/exercise-schema.ts'
import { listHtmlComments } from '../../model/html-comments.ts'
import { findNodes } from '../../model/tree.ts'
import { createLineLookup } from '../../text/line-lookup.ts'
import { parseDirective } from '../directives/parse-directive.ts'
import { readSpan } from '../scanner/spans.ts'
import { findRangeMarkers } from './range-markers.ts'

const RE_TASK_LANGUAGE = /^(?:task|\{\.?task\})$/i
const TASK_BLOCK = 'a task block is shown as code, with its solution. Start it with ```exercise instead'

interface BodyError {
  /** 0-based, in the body. */
  line: number
  message: string
  code: DiagnosticCode
}

/** @throws {ArticleError} for the body's first error, with the rest as its `others` */
export function assertNoLeaks(blocks: RootContent[], context: BodyContext): RootContent[] {
  const found = [
    ...checkSource(context.classified.conversion.after),
    // Only a dialect's rules tell some comments from indented code.
    ...findNodes(blocks, 'html').flatMap(node => checkComments(node.value, getBodyLine(node))),
    ...findNodes(blocks, 'code').flatMap(checkTaskBlock),
  ]
  const byLine = new Map(found.sort((a, b) => a.line - b.line).map(error => [error.line, error]))

  const [first, ...others] = Array.from(byLine.values(), error => toArticleError(error, context))
  if (!first) return blocks

  first.others.push(...others)
  throw first
}

function getBodyLine({ position }: Html | Code): number {
  return (position?.start.line ?? 1) - 1
}

function checkComments(html: string, firstLine: number): BodyError[] {
  return listHtmlComments(html).flatMap(({ kind, content, start }) => {
    const error = kind === 'slide' && parseDirective(content).error
    if (!error) return []

    const line = firstLine + createLineLookup(html)(start)
    return { line, message: `slide: ${error}`, code: 'invalid-directive' }
  })
}

/** The tree lacks the comments in ranges and notes, which may be meant for the text after those too. */
function checkSource(text: string): BodyError[] {
  if (!text.includes('slide:')) return []

  const lineAt = createLineLookup(text)
  return findRangeMarkers(text).otherComments.flatMap(span => checkComments(readSpan(text, span), lineAt(span.start)))
}

function checkTaskBlock(node: Code): BodyError[] {
  const isExercise = RE_TASK_LANGUAGE.test(node.lang ?? '') && hasExerciseField(node.value)
  return isExercise ? [{ line: getBodyLine(node), message: TASK_BLOCK, code: 'invalid-exercise' }] : []
}

/** An included file's error is on the line of its include, and names the file and its own line. */
function toArticleError(
  { line, message, code }: BodyError,
  { file, bodyLine, describeLine }: BodyContext,
): ArticleError {
  if (describeLine) return new ArticleError(file, bodyLine, `in ${describeLine(line)}, ${message}`, code)
  return new ArticleError(file, bodyLine + line, message, code)
}
