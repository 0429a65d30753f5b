import type { BodyReaders, ReadContext } from './context.ts'
import type { ParsedBody } from './parse-body.ts'
import { createSharedState } from './context.ts'
import { filterPublicProblems } from './dialects/shared/podium-tags.ts'
import { parseBody } from './parse-body.ts'
import { findPrivateTargets } from './privacy/find-private-targets.ts'
import { listPublicLines } from './privacy/public-lines.ts'
import { reportPrivateTargets, reportProblems } from './report-problems.ts'

const READERS: BodyReaders = { readBody, readPublicLines }

/** Parses a body. Cross-references and some warnings depend on what is public, which takes a parse of its own. */
export function readBody(source: string, context: ReadContext): ParsedBody {
  const readLines = (markdown: string) => readPublicLines(markdown, context)

  const targets = findPrivateTargets(source, readLines)
  reportPrivateTargets(targets, context)

  const body = parseBody(source, { ...context, ...READERS }, new Set(targets.keys()))
  reportProblems(filterPublicProblems(body.componentProblems, source, readLines), 'component-omitted', context)

  return body
}

/** Returns the public text of each line. Reads no includes, and has no effect on the article. */
export function readPublicLines(source: string, context: ReadContext): string[] {
  const state = createSharedState(context.file)
  const { text, tree, classified } = parseBody(source, { ...context, ...state, ...READERS }, new Set())

  return listPublicLines(classified, { text, tree, report: state.report, bodyLine: 1 })
}
