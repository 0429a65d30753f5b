/** Rewrites Beamer's frames, blocks and columns with commands that pandoc knows. Overlays must be resolved first. */
import type { LatexEdit } from '../edit-latex.ts'
import type { Argument, Command, ScannedLatex } from './scan-latex.ts'
import { editLatex } from '../edit-latex.ts'
import { maskInertText } from '../mask-latex.ts'
import { TABLE_OF_CONTENTS } from './markers.ts'
import { listGroups, scanLatex } from './scan-latex.ts'

type Rewrite = (command: Command, latex: ScannedLatex) => LatexEdit[]

/** A course often has a class of its own, which loads Beamer's. */
const RE_BEAMER = /\\documentclass\s*(?:\[[^[\]]*\]\s*)?\{[^{}]*beamer|\\begin\s*\{frame\}|\\frametitle\b/
/** A group with one of these starts the frame's content, and isn't a title. */
const RE_BODY = /\\(?:begin|par|frametitle|titlepage|tableofcontents)\b|^\s*\\includegraphics|\n[ \t\r]*\n/
const RE_SEMIVERBATIM = /\\begin\{semiverbatim\}([\s\S]*?)(?:\\end\{semiverbatim\}|$)/g
/** pandoc would print the code of these drawings. It leaves out a `tikzpicture`. */
const RE_DRAWING = /^(?:circuitikz|(?:pgf|ps)?picture|forest|tikztimingtable|bytefield)$/
const RE_LIST = /^(?:itemize|enumerate|description)$/
const RE_BLOCK = /^(?:alert|example)?block$/
/** Beamer defines these, without numbers. */
const RE_THEOREM = /^(?:theorem|corollary|lemma|fact|problem|definitions?|examples?|proof)$/i
const RE_THEOREM_DEFINITION = /\\(?:newtheorem\*?|(?:re)?newenvironment)\s*\{([^{}]+)\}/g
/** pandoc would leave out the content of these boxes. */
const MACROS = [
  String.raw`\providecommand{\scalebox}[2]{#2}`,
  String.raw`\providecommand{\resizebox}[3]{#3}`,
  String.raw`\providecommand{\rotatebox}[3][]{#3}`,
  String.raw`\providecommand{\fcolorbox}[3]{#3}`,
].join('')

export function isBeamer(source: string): boolean {
  return RE_BEAMER.test(maskInertText(source))
}

/** Replaces a command and its arguments up to a group, which stays. */
function replaceUpTo({ start }: Command, group: Argument, text: string): LatexEdit {
  return { start, end: group.start, text }
}

function insertAt(offset: number, text: string): LatexEdit {
  return { start: offset, end: offset, text }
}

/** Returns a rewrite that replaces a command and its arguments. */
function replaceWith(text: string, groupCount: number): Rewrite {
  return ({ start, end }, { readArguments }) => [
    { start, end: readArguments(end, groupCount).at(-1)?.end ?? end, text },
  ]
}

const rewriteFrameEnvironment: Rewrite = (command, latex) => {
  const [title, subtitle] = listGroups(latex.readArguments(command.end, 2))
  if (!title || RE_BODY.test(title.value)) return replaceWith('\\begin{frame}', 0)(command, latex)

  const edit = replaceUpTo(command, title, '\\begin{frame}\\frametitle')
  return subtitle && !RE_BODY.test(subtitle.value) ? [edit, insertAt(subtitle.start, '\\framesubtitle')] : [edit]
}

const rewriteFrameCommand: Rewrite = (command, { readArguments }) => {
  const [body] = listGroups(readArguments(command.end, 1))
  if (!body) return []

  return [
    { start: command.start, end: body.start + 1, text: '\\begin{frame}' },
    { start: body.end - 1, end: body.end, text: '\\end{frame}' },
  ]
}

const rewriteBlock: Rewrite = (command, { readArguments }) => {
  const [title] = listGroups(readArguments(command.end, 1))
  return title ? [replaceUpTo(command, title, `\\begin{${command.name}}\\textbf`), insertAt(title.end, '\\par ')] : []
}

/** pandoc's own `proof` has a label that its sandbox can't translate. */
const rewriteTheorem: Rewrite = ({ name, start, end, closing }, { readArguments }) => {
  if (!closing) return []

  const [title] = readArguments(end, 0)
  const word = name.charAt(0).toUpperCase() + name.slice(1)
  const ending = { ...closing, text: '\\end{block}' }
  if (!title) return [{ start, end, text: `\\begin{block}\\textbf{${word}}\\par ` }, ending]

  // A proof's title replaces the word.
  const [before, after] = word === 'Proof' ? ['', ''] : [`${word} (`, ')']
  return [
    { start, end: title.start + 1, text: `\\begin{block}\\textbf{${before}` },
    { start: title.end - 1, end: title.end, text: `${after}}\\par ` },
    ending,
  ]
}

/** KaTeX has neither command. */
const rewriteHighlight: Rewrite = ({ start, end, isInFormula }) => [{ start, end, text: isInFormula ? '' : '\\alert' }]

/** Makes `\newcommand<>` an ordinary definition, without the last parameter, which is the overlay specification. */
const rewriteDefinition: Rewrite = ({ name, end }, { code, readArguments }) => {
  if (!code.startsWith('<>', end)) return []

  const bareName = /^\s*\\[a-z]+/i.exec(code.slice(end + 2, end + 100))?.[0] ?? ''
  const groupCount = (name.endsWith('environment') ? 3 : 2) - (bareName ? 1 : 0)
  const args = readArguments(end + 2 + bareName.length, groupCount)
  const parameter = `#${Number(args.find(({ delimiter }) => delimiter === '[')?.value ?? 0) + 1}`

  const uses = code.slice(end, args.at(-1)?.end ?? end).matchAll(/#\d/g)
  const removals = [...uses].filter(([use]) => use === parameter).map(({ index }) => end + index)
  return [end, ...removals].map(start => ({ start, end: start + 2 }))
}

const COMMANDS = new Map<string, Rewrite>([
  ['frame', rewriteFrameCommand],
  ['column', replaceWith('\\begin{column}\\end{column}', 1)],
  ['tableofcontents', replaceWith(`\\par ${TABLE_OF_CONTENTS}\\par `, 0)],
  ...['fbox', 'framebox', 'makebox', 'shadowbox', 'shortstack'].map(name => [name, replaceWith('', 0)] as const),
  ['alert', rewriteHighlight],
  ['structure', rewriteHighlight],
  ['newcommand', rewriteDefinition],
  ['renewcommand', rewriteDefinition],
  ['newenvironment', rewriteDefinition],
  // Every version of pandoc keeps an address.
  ['institute', ({ start, end }) => [{ start, end, text: '\\address' }]],
])

const ENVIRONMENTS = new Map<string, Rewrite>([
  ['frame', rewriteFrameEnvironment],
  // pandoc would print their sizes.
  ...Object.entries({ column: 1, overlayarea: 2, beamercolorbox: 1, multicols: 1, textblock: 1 }).map(
    ([name, groupCount]) => [name, replaceWith(`\\begin{${name}}`, groupCount)] as const,
  ),
])

/** pandoc drops the label of an item, except in a description. */
const rewriteItem: Rewrite = ({ end }, { readArguments }) => {
  const [label] = readArguments(end, 0)
  if (!label || !/[\p{L}\d]/u.test(label.value.replaceAll(/\\[a-z]+(?:\{\d+\})?/gi, ''))) return []

  return [
    { start: end, end: label.start + 1, text: ' {' },
    { start: label.end - 1, end: label.end, text: '} ' },
  ]
}

/** In `semiverbatim`, commands and braces only style the code, unless they are escaped. */
function formatVerbatim(code: string): string {
  const plain = code.replaceAll(/\\([\\{}])|\\(?:text)?color\{[^{}]*\}|\\[a-z]+|[{}]/gi, '$1')
  return `\\begin{verbatim}${plain}\\end{verbatim}`
}

/** Line numbers are preserved. */
export function rewriteFrames(source: string): string {
  const latex = scanLatex(source)
  const defined = new Set(Array.from(latex.code.matchAll(RE_THEOREM_DEFINITION), ([, name]) => name))
  const lists: string[] = []
  let frameEnd = 0

  function findRewrite({ name, type, start }: Command): Rewrite | undefined {
    if (type !== 'command' && RE_DRAWING.test(name)) return replaceWith(`\\${type}{tikzpicture}`, 0)
    if (type === 'end') return undefined
    if (type === 'begin' && RE_THEOREM.test(name) && !defined.has(name)) return rewriteTheorem
    if (type === 'begin') return RE_BLOCK.test(name) ? rewriteBlock : ENVIRONMENTS.get(name)
    if (name === 'item') return lists.at(-1) === 'description' ? undefined : rewriteItem

    // Inside a frame, `\frame` draws a border.
    return name === 'frame' && start < frameEnd ? replaceWith('', 0) : COMMANDS.get(name)
  }

  const edits = latex.commands.flatMap(command => {
    const { name, type, closing } = command
    const own = findRewrite(command)?.(command, latex) ?? []

    if (name === 'frame') frameEnd = Math.max(frameEnd, closing?.end ?? own.at(-1)?.end ?? 0)
    if (RE_LIST.test(name) && type === 'begin') lists.push(name)
    if (RE_LIST.test(name) && type === 'end') lists.pop()
    return own
  })

  return MACROS + editLatex(source, edits).replaceAll(RE_SEMIVERBATIM, (_, code: string) => formatVerbatim(code))
}
