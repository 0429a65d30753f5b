/** A code block's line numbers, and its added, removed and highlighted lines. */
import type { Code } from 'mdast'
import type { LineMarks } from '../../model/mdast.ts'

/** Matches `--numbers` in the styles. */
const NUMBER_COLUMNS = 4
const SIGN_COLUMNS = 2

export function hasDiffMarks({ data }: Code): boolean {
  return Boolean(data?.marks?.added.length || data?.marks?.removed.length)
}

/** Counts the columns that line numbers and signs take before each line. */
export function countGutterColumns(code: Code, isNumbered = code.data?.startLine !== undefined): number {
  return (isNumbered ? NUMBER_COLUMNS : 0) + (hasDiffMarks(code) ? SIGN_COLUMNS : 0)
}

/** Returns the text to publish. The signs of a diff are part of it, so that a copy can't be taken for one version. */
export function getSignedText(code: Code): string {
  if (!hasDiffMarks(code)) return code.value

  const added = new Set(code.data?.marks?.added)
  const removed = new Set(code.data?.marks?.removed)
  const getSign = (index: number) => (removed.has(index) ? '-' : added.has(index) ? '+' : ' ')
  return code.value
    .split('\n')
    .map((line, index) => `${getSign(index)} ${line}`)
    .join('\n')
}

export function listMarkedLines({ data }: Code): number[] {
  const { added = [], removed = [], highlights = [] } = data?.marks ?? {}
  return [...added, ...removed, ...highlights.flat()]
}

/** A click goes with the last of its lines. */
function moveMarks({ added, removed, highlights }: LineMarks, sourceIndexes: number[]): LineMarks {
  function move(indexes: number[]): number[] {
    const marked = new Set(indexes)
    return sourceIndexes.flatMap((source, index) => (marked.has(source) ? index : []))
  }

  const steps = highlights
    .filter(step => step.length === 0 || move(step).length > 0)
    .map(move)
    .filter((step, index, all) => step.length > 0 || all[index - 1]?.length !== 0)
  return { added: move(added), removed: move(removed), highlights: steps.some(step => step.length > 0) ? steps : [] }
}

/**
 * Gives a block other lines, which keep their marks and numbers. Use it for every change to the number of lines.
 * @param code the block
 * @param lines its new text
 * @param sourceIndexes the line of the block that each comes from
 */
export function replaceCodeLines(code: Code, lines: string[], sourceIndexes: number[]): Code {
  const value = lines.join('\n')
  const { marks, startLine } = code.data ?? {}
  if (!marks && startLine === undefined) return { ...code, value }

  const data = {
    ...code.data,
    marks: marks && moveMarks(marks, sourceIndexes),
    startLine: startLine === undefined ? undefined : startLine + (sourceIndexes[0] ?? 0),
  }
  return { ...code, value, data }
}

/** Keeps a run of lines, the first of which has the index `from`. */
export function sliceCodeLines(code: Code, lines: string[], from: number): Code {
  return replaceCodeLines(
    code,
    lines,
    lines.map((_, index) => from + index),
  )
}
