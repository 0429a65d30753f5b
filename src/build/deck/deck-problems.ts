import type { Diagnostic, DiagnosticCode } from '#compiler'
import type { Problem } from '../format-problems.ts'
import { compareLocations, parseProblem } from '../format-problems.ts'
import { locateInDocument } from './read-source.ts'

/** A file's name in messages and its Markdown, by its name in the compiler. */
export type CompiledFiles = ReadonlyMap<string, { name: string; text: string }>

/** Converts the compiler's diagnostics, so that they use the paths from the command line. */
export function toProblems(severity: Problem['severity'], diagnostics: Diagnostic[], files: CompiledFiles): Problem[] {
  return diagnostics.map(diagnostic => {
    const known = files.get(diagnostic.file)
    return { severity, ...(known ? locateInDocument({ ...diagnostic, file: known.name }, known.text) : diagnostic) }
  })
}

/** Converts `file:line: message` texts from outside the compiler. */
export function parseProblems(severity: Problem['severity'], code: DiagnosticCode, texts: Iterable<string>): Problem[] {
  return [...texts].map(text => ({ ...parseProblem(severity, text), code }))
}

/** Formats the problems of one severity as `file:line: message`, in line order. */
export function listMessages(problems: Problem[], severity: Problem['severity']): string[] {
  return problems
    .filter(problem => problem.severity === severity)
    .sort(compareLocations)
    .map(({ file, line, message }) => {
      const location = file === undefined ? '' : `${file}${line === undefined ? '' : `:${line}`}: `
      return `${location}${severity === 'notice' ? 'note: ' : ''}${message}`
    })
}
