/** Takes the options that say how code is shown, under the names that documentation and slide tools have for them. */
import type { Code, RootContent } from 'mdast'
import type { LineMarks } from '../../model/mdast.ts'
import type { OptionReader } from '../../model/node-options.ts'
import { createOptionReader } from '../../model/node-options.ts'
import { withData } from '../../model/nodes.ts'
import { rewriteTree } from '../../model/tree.ts'
import { parseLineRanges } from '../../text/code/line-ranges.ts'
import { countCodeColumns } from '../../text/measure/text-metrics.ts'

const TITLE_OPTIONS = ['title', 'filename', 'file', 'caption', 'lst-cap']
const MAX_TITLE_LENGTH = 50

/** Each is a flag, or has the first line's number. */
const NUMBER_OPTIONS = ['lines', 'line-numbers', 'showLineNumbers', 'linenos', 'linenums', 'number-lines']
const START_OPTIONS = ['startLineNumber', 'linenostart', 'startFrom']
const RE_ON = /^(?:true|table|inline)?$/i
const RE_OFF = /^false$/i

/** These count from the block's first line, whatever its number. */
const HIGHLIGHT_OPTIONS = ['hl_lines', 'emphasize-lines', 'mark', 'mark_lines', 'focus', 'data-line']

/** The highlighted lines at each click. */
type Steps = number[][]

export function applyCodeOptions(blocks: RootContent[]): RootContent[] {
  return rewriteTree(blocks, {
    enter: node => (node.type === 'code' && node.data?.options ? applyOptions(node) : undefined),
  })
}

function applyOptions(code: Code): Code {
  const options = createOptionReader(code)
  // It has already kept the block's includes as text.
  options.take(['literal'])

  // A diagram reads its clicks from `meta`, and shows no line of its source.
  if (/^\W*(?:language-)?mermaid\b/i.test(code.lang ?? '')) {
    options.take(['highlight'])
    return withData(code, { options: options.listUnused() })
  }

  const [title = code.data?.title] = options.take(TITLE_OPTIONS, parseTitle)
  // Slidev's ranges count from this option.
  const [slidevStart] = options.take(['startLine'], parseLineNumber)
  const marks = takeMarks(code, options, slidevStart)
  const quarto = takeQuartoLines(code, options)
  const startLine = takeStartLine(options, slidevStart ?? quarto.startLine ?? code.data?.startLine)

  const highlights = mergeSteps([marks.highlights, quarto.steps])
  const hasMarks = [marks.added, marks.removed, highlights].some(list => list.length > 0)
  return withData(code, {
    title,
    startLine,
    marks: hasMarks ? { ...marks, highlights } : undefined,
    options: options.listUnused(),
  })
}

function parseTitle(value: string): string | undefined {
  const title = value.trim()
  return title !== '' && countCodeColumns(title) <= MAX_TITLE_LENGTH ? title : undefined
}

function parseLineNumber(value: string): number | undefined {
  return /^\d{1,6}$/.test(value) ? Number(value) : undefined
}

function parseSwitch(value: string): boolean | undefined {
  return RE_ON.test(value) || (RE_OFF.test(value) ? false : undefined)
}

/** A first number turns the numbers on, as a site's own settings would, unless an option turns them off. */
function takeStartLine(options: OptionReader, fallback: number | undefined): number | undefined {
  const [start = fallback] = options.take([...NUMBER_OPTIONS, ...START_OPTIONS], parseLineNumber)
  const [isOn] = [...options.take(['no-line-numbers'], () => false), ...options.take(NUMBER_OPTIONS, parseSwitch)]

  if (isOn === false) return undefined
  return start ?? (isOn ? 1 : undefined)
}

/** Returns undefined if the value has no ranges, or names only lines that the block doesn't have. */
function parseSteps(value: string, code: Code, firstNumber?: number): Steps | undefined {
  const lineCount = code.value.split('\n').length
  const steps = value.split('|').map(step => parseLineRanges(step, lineCount, firstNumber))
  if (!steps.every(step => step !== undefined)) return undefined

  if (steps.some(step => step.length > 0)) return steps
  return /\d/.test(value) ? undefined : []
}

/** A list with fewer clicks stays on its last. */
function mergeSteps(lists: Steps[]): Steps {
  const length = lists.reduce((most, steps) => Math.max(most, steps.length), 0)
  return Array.from({ length }, (_, click) => lists.flatMap(steps => steps[click] ?? steps.at(-1) ?? []))
}

/** Adds the lines that options name to those that comments mark. */
function takeMarks(code: Code, options: OptionReader, slidevStart: number | undefined): LineMarks {
  const { added = [], removed = [], highlights = [] } = code.data?.marks ?? {}
  const take = (names: string[], firstNumber?: number) =>
    options.take(names, value => parseSteps(value, code, firstNumber))

  return {
    added: [...added, ...take(['ins']).flat(2)],
    removed: [...removed, ...take(['del']).flat(2)],
    highlights: mergeSteps([highlights, ...take(['highlight'], slidevStart), ...take(HIGHLIGHT_OPTIONS)]),
  }
}

/** Quarto's `code-line-numbers` is a switch, or the lines to highlight among numbered ones. */
function takeQuartoLines(code: Code, options: OptionReader): { startLine?: number; steps: Steps } {
  const [isOn] = options.take(['code-line-numbers'], parseSwitch)
  const [steps] = options.take(['code-line-numbers'], value => parseSteps(value, code))
  return { startLine: isOn || steps ? 1 : undefined, steps: steps ?? [] }
}
