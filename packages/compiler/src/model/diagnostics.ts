import type { DiagnosticCode } from './diagnostic-codes.ts'
import { isLeak } from './blocking-codes.ts'

/** A warning, which `--strict` turns into a failure, or a notice, which it doesn't. */
export interface Diagnostic {
  code: DiagnosticCode
  /** The article as named on the command line, or deck.config.ts. */
  file: string
  /** 1-based. */
  line?: number
  message: string
}

/** An error in the article. The message is one line and suggests a fix. */
export class ArticleError extends Error {
  readonly code: DiagnosticCode
  readonly file: string
  readonly line: number
  /** Independent errors further down in the same file, which `podium check` reports too. */
  readonly others: ArticleError[] = []

  constructor(file: string, line: number, message: string, code: DiagnosticCode = 'invalid-article') {
    super(message)
    this.name = 'ArticleError'
    this.code = code
    this.file = file
    this.line = line
  }
}

/** Formats as `article.md:12: message`, which editors turn into a link, or `deck.config.ts: message` without a line. */
export function formatDiagnostic({ file, line, message }: Omit<Diagnostic, 'code'>): string {
  return `${file}${line === undefined ? '' : `:${line}`}: ${message}`
}

/** Collects an article's warnings and notices, without duplicates. */
export interface Reporter {
  readonly warnings: Diagnostic[]
  /** About valid input whose effect may surprise. They never fail `--strict`. */
  readonly notices: Diagnostic[]
  /** The article's lines that `slide: public` covers. A leak on one of them isn't reported. */
  readonly acceptedLines: Set<number>
  /** Pass `file` for a line of a given file, such as a drawing, rather than of the article's tree. */
  warn: (line: number, message: string, code: DiagnosticCode, file?: string) => void
  notify: Reporter['warn']
}

export function createReporter(articleFile: string): Reporter {
  const warnings: Diagnostic[] = []
  const notices: Diagnostic[] = []
  const acceptedLines = new Set<number>()
  const seen = new Set<string>()
  const addTo =
    (list: Diagnostic[]): Reporter['warn'] =>
    (line, message, code, file = articleFile) => {
      if (file === articleFile && acceptedLines.has(line) && isLeak({ code })) return

      const key = `${file}:${line} ${message}`
      if (seen.has(key)) return
      seen.add(key)
      list.push({ code, file, line, message })
    }
  return { warnings, notices, acceptedLines, warn: addTo(warnings), notify: addTo(notices) }
}

/** A marker that leaves text public. The message never quotes that text. */
export interface Leak {
  /** 1-based. */
  line: number
  message: string
}
