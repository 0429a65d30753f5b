/** The warnings and notices of this stage. */
import type { Code } from 'mdast'
import type { Article } from '../model/article.ts'
import type { DiagnosticCode } from '../model/diagnostic-codes.ts'
import type { BodyContext, ReadContext } from './context.ts'
import type { LineProblem, WrittenTag } from './dialects/shared/collected-content.ts'
import type { ClassifiedSource } from './privacy/classify.ts'
import type { DoubtfulNote } from './speaker-notes/extract-notes.ts'
import { LOCAL_PATH } from '../model/local-path.ts'
import { findNodes } from '../model/tree.ts'
import { collapseWhitespace } from '../text/collapse-whitespace.ts'
import { toArticleLine } from './context.ts'
import { RE_TIGHT_HEADING } from './normalize-source.ts'
import { createCodeLineTest } from './scanner/find-code.ts'

const PUBLIC_NOTE = '“Note:” is public here. For a speaker note, use <!-- note: … -->'
const CARET_NOTICE =
  'a paragraph that starts with ^ is a speaker note, as in Deckset. To publish it, write \\^ or put the ^ in backticks'

export function reportProblem(problem: LineProblem, code: DiagnosticCode, context: ReadContext): void {
  const { line, message, isNotice } = problem
  context.report[isNotice ? 'notify' : 'warn'](toArticleLine(line, context), message, code)
}

export function reportProblems(problems: LineProblem[], code: DiagnosticCode, context: ReadContext): void {
  for (const problem of problems) reportProblem(problem, code, context)
}

/** Reports a template tag or an include. Its message starts with the tag. */
export function reportTag(
  { tag, line }: WrittenTag,
  problem: string,
  code: DiagnosticCode,
  context: ReadContext,
): void {
  const text = collapseWhitespace(tag)
  const excerpt = text.length > 80 ? `${text.slice(0, 79)}…` : text
  reportProblem({ line, message: `${excerpt} ${problem}` }, code, context)
}

/** `targets` maps the ID of each private heading to its line. */
export function reportPrivateTargets(targets: Map<string, number>, context: ReadContext): void {
  for (const [id, line] of targets) {
    const message = `section ${id} has private content, so cross-references show its ID instead of its title`
    reportProblem({ line, message, isNotice: true }, 'private-reference', context)
  }
}

/** Reports what was found before the Markdown was parsed. */
export function reportTextProblems(warnings: ClassifiedSource['warnings'], context: BodyContext): void {
  const { publicText, collected } = context

  for (const warning of warnings) {
    const message = addOrigin(warning.message, warning.line, context)
    reportProblem({ ...warning, message }, warning.code, context)
  }
  reportProblems(findUnsupportedMarkup(publicText), 'unsupported-markup', context)
  reportProblems(collected.citationProblems, 'unknown-citation', context)

  const omission = 'is left out: only its site generator can render it. Replace it with Markdown'
  for (const tag of collected.omittedTags) reportTag(tag, omission, 'template-tag-omitted', context)
}

/** CommonMark shows `##Title` as text. `source` is the body as written. */
export function reportTightHeadings(source: string, context: BodyContext): void {
  const publicLines = context.publicText.split('\n')
  const message = 'this line is read as a heading. Add a space after the # signs, or write \\# to show them'

  for (const [line, text] of source.split('\n').entries()) {
    if (RE_TIGHT_HEADING.test(text) && /^#+ /.test(publicLines[line] ?? ''))
      reportProblem({ line, message, isNotice: true }, 'unsupported-markup', context)
  }
}

/** Markup that slides can't reproduce, and the warning for it. */
const UNSUPPORTED_MARKUP: [pattern: RegExp, message: string, isNotice?: true][] = [
  [
    /^\s*<!--\s*include:[^<>]+\.\w+["']?\s*-->/,
    'presenterm’s include is a comment here. To publish its file, write <!-- @include: path -->',
    true,
  ],
  [
    /<font\s[^<>]*\bcolor\s*=|<(?:span|[pbiua]|h[1-6]|mark|div|strong|em|td|th|li)\s[^<>]*["';\s]color\s*:/i,
    'text colour is not kept exactly: coloured words get the nearest theme colour, readable in light and dark',
  ],
  [
    /\\eqref\{|\\ref\{eq|\\@ref\(eq|(?<![\w@./])@eq[-:]\w/,
    'equation references show their label, not a number: number the equation with \\tag{1} and write (1)',
  ],
  [
    new RegExp(
      String.raw`!\[[^[\]]*\]\((?!${LOCAL_PATH}|/[^/])[^\s()<>{}"']+(?: [^\s()<>{}"']+)+\.(?:png|jpe?g|gif|svg|webp|avif)\)`,
      'i',
    ),
    'image path contains a space: put it in angle brackets, as in ![alt](<my image.png>)',
  ],
]

/** Returns one warning for each kind of unsupported markup, at its first zero-based line outside code. */
function findUnsupportedMarkup(source: string): LineProblem[] {
  const isCode = createCodeLineTest(source)
  const lines = source.split('\n').map(line => line.replace(/`[^`]*`/g, ''))
  return UNSUPPORTED_MARKUP.flatMap(([pattern, message, isNotice]) => {
    const line = lines.findIndex((text, i) => pattern.test(text) && !isCode(i))
    return line < 0 ? [] : [{ line, message, isNotice }]
  })
}

/** In an article, "Note:" can address readers or the speaker, and a caret can be text. */
export function reportAmbiguousNotes(notes: DoubtfulNote[], context: BodyContext): void {
  const { classified, isDeckset } = context

  // Each possible leak needs its own fix, but one notice is enough.
  const forReaders = notes.find(({ isForSpeaker }) => !isForSpeaker)
  for (const { line, isForSpeaker } of notes.filter(note => note.isForSpeaker || note === forReaders)) {
    const message = addOrigin(PUBLIC_NOTE, line, context)
    reportProblem({ line, message, isNotice: !isForSpeaker }, 'ambiguous-note', context)
  }

  for (const line of isDeckset ? [] : classified.doubtfulCarets) {
    const message = addOrigin(CARET_NOTICE, line, context)
    reportProblem({ line, message, isNotice: true }, 'ambiguous-note', context)
  }
}

/** Keeps the attempts to hide text for the last check, which reports them. */
export function collectNearMisses(misses: LineProblem[], context: ReadContext): void {
  for (const { line, message } of misses)
    context.nearMisses.push({ line: toArticleLine(line, context), message: addOrigin(message, line, context) })
}

/** Names the included file and its line, since the problem is reported at the include. */
function addOrigin(message: string, line: number, { describeLine }: ReadContext): string {
  return describeLine ? `in ${describeLine(line)}, ${message}` : message
}

export function reportFrontmatterValues({ meta, report }: Article): void {
  for (const { line, message, isNotice, mayLeak } of meta.refused ?? [])
    report[isNotice ? 'notify' : 'warn'](line, message, mayLeak ? 'not-hidden' : 'frontmatter-value')
}

/** An unclosed fence turns the rest of its container into code. */
export function reportUnclosedFences({ tree, text, bodyLine, report }: Article): void {
  const lines = text.split('\n')
  const message = 'unclosed code block. Add ``` on a line after it'

  for (const { position } of findNodes(tree, 'code')) {
    if (position && isUnclosed(position, lines))
      report.warn(position.start.line + bodyLine - 1, message, 'unclosed-code-block')
  }
}

function isUnclosed({ start, end }: NonNullable<Code['position']>, lines: string[]): boolean {
  const opening = /^(?:`{3,}|~{3,})/.exec(lines[start.line - 1]!.slice(start.column - 1))?.[0]
  if (!opening) return false

  return end.line <= start.line || !lines[end.line - 1]!.replace(/^[\s>]*/, '').startsWith(opening)
}
