/** Removes what LaTeX wouldn't print but pandoc would: solutions, excluded environments, hidden frames and white text. */
import type { WarningSink } from './types.ts'
import { resolveOverlays } from './beamer/resolve-overlays.ts'
import { isBeamer, rewriteFrames } from './beamer/rewrite-frames.ts'
import { editLatex } from './edit-latex.ts'
import { moveGraphicsOptions } from './latex-graphics.ts'
import { maskInertText } from './mask-latex.ts'

const RE_SOLUTION_NAME = /^(?:solutions?(?:or\w+|box)?|soln?|answers?|corrig[eé]|correction|reponse|loesung)\*?$/i
const RE_EXCLUSION = /\\(?:exclude(?:comment|version)|NewEnviron(?=\{\w+\}\s*\{\s*\}))\{([^{}]+)\}/g
/** TeX's conditionals end with `\fi`. These commands only look like one. */
const RE_NOT_CONDITIONAL = /^\\if(?:f|thenelse|toggle|bool|boolexpr|def|undef|strequal|strempty|blank|language)$/
/** A definition, with its indented lines, that tests a switch or discards its content. */
const RE_SWITCHED = /^(?:.|\n[ \t{])*?\\(?:if|comment|setbox)/
/** Pandoc would drop this comment silently. As text, the compiler reports that it hides nothing. */
const RE_MARKER_COMMENT = /^[ \t]*%+[ \t]*(slide: *(?:hide|skip)(?: start)?)[ \t]*$/gim
const MAX_DEFINITION_LENGTH = 1000

type Range = [start: number, end: number]

function findHiddenEnvironments(code: string, printsAnswers: boolean): Range[] {
  const excluded = new Set(Array.from(code.matchAll(RE_EXCLUSION), ([, name]) => name))
  const printed = new Set(
    Array.from(
      code.matchAll(/\\(?:newtheorem\*?|declaretheorem|include(?:comment|version)|(?:re)?newenvironment)\{([^{}]+)\}/g),
      ({ 1: name, index }) => (RE_SWITCHED.test(code.slice(index, index + MAX_DEFINITION_LENGTH)) ? undefined : name),
    ),
  )
  const ranges: Range[] = []
  let open: { name: string; start: number; depth: number } | undefined
  for (const { 0: tag, 1: side, 2: name = '', index } of code.matchAll(/\\(begin|end)\s*\{([^{}]+)\}/g)) {
    const end = index + tag.length
    if (open?.name === name) open.depth += side === 'begin' ? 1 : -1
    if (open?.depth === 0 || (open && name === 'document')) {
      ranges.push([open.start, open.depth === 0 ? end : index])
      open = undefined
    }
    const isHidden = excluded.has(name) || (RE_SOLUTION_NAME.test(name) && !printsAnswers && !printed.has(name))
    if (!open && side === 'begin' && isHidden) open = { name, start: index, depth: 1 }
  }
  return open ? [...ranges, [open.start, code.length]] : ranges
}

/** pandoc evaluates `\iffalse` and the switches that the file declares, and prints both branches of any other. */
function findFalseBranches(code: string, printsAnswers: boolean): Range[] {
  const declared = new Set(Array.from(code.matchAll(/\\newif\s*(\\if[a-z]+)/gi), ([, name]) => name))
  const ranges: Range[] = []
  const stack: { start: number; isFalse: boolean; hasElse?: boolean }[] = []
  for (const { 0: command, index } of code.matchAll(/\\newif\s*\\if[a-z]+|\\if ?0|\\(?:if[a-z]*|else|fi)(?![a-z])/gi)) {
    if (command === '\\else' || command === '\\fi') {
      const branch = command === '\\fi' ? stack.pop() : stack.at(-1)
      if (!branch?.isFalse) continue
      ranges.push([branch.hasElse ? index : branch.start, index + command.length])
      branch.hasElse = true
    } else if (command.startsWith('\\if') && !RE_NOT_CONDITIONAL.test(command)) {
      const isAnswer = /answer|sol(?:ution|n|s?$)|teacher|instructor|corrig/i.test(command) && !declared.has(command)
      stack.push({ start: index, isFalse: command.endsWith('0') || (isAnswer && !printsAnswers) })
    }
  }
  return [
    ...ranges,
    ...stack.flatMap(({ start, isFalse, hasElse }): Range[] => (isFalse && !hasElse ? [[start, code.length]] : [])),
  ]
}

/** `\textcolor{white}{…}` and `{\color{white} …}`, in a document that has no coloured background to show them on. */
function findWhiteText(code: string): Range[] {
  if (/\\(?:f?colorbox|(?:page|cell|row|column)color|setbeamercolor)\b/.test(code)) return []
  const ranges: Range[] = []
  const stack: (number | undefined)[] = []
  for (const { 0: token, index } of code.matchAll(/\\textcolor\{white\}\{|\{\s*\\color\{white\}|[{}]/g)) {
    if (token !== '}') stack.push(token === '{' ? undefined : index)
    const start = token === '}' ? stack.pop() : undefined
    if (start !== undefined) ranges.push([start, index + 1])
  }
  return ranges
}

/** Line numbers are preserved. */
export function prepareLatex(written: string, warnings: WarningSink): string {
  const flattened = isBeamer(written) ? resolveOverlays(written, warnings) : written
  const source = moveGraphicsOptions(flattened).replace(RE_MARKER_COMMENT, '\\par\\% $1\\par')
  const code = maskInertText(source)
  const printsAnswers =
    /\\printanswers(?:true)?\b|\\documentclass\s*\[[^\]]*\banswers\b/.test(code) && !/\\noprintanswers\b/.test(code)
  const ranges = [
    ...findHiddenEnvironments(code, printsAnswers),
    ...findFalseBranches(code, printsAnswers),
    ...findWhiteText(code),
  ]
  if (ranges.length > 0) warnings.add('hidden-text')

  const visible = editLatex(
    source,
    ranges.map(([start, end]) => ({ start, end })),
  )
  return isBeamer(written) ? rewriteFrames(visible) : visible
}
