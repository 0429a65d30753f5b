import type { TransformFunction } from './types.ts'

const ARGUMENT_COUNTS = new Map([
  ['matrix', [6]],
  ['translate', [1, 2]],
  ['scale', [1, 2]],
  ['rotate', [1, 3]],
  ['skewX', [1]],
  ['skewY', [1]],
])
const RE_FUNCTION = /(\w+)\s*\(([^()]*)\)[\s,]*/gy
/** A sign or a second point starts the next number, as in `100-20` and `.5.5`. */
const RE_ARGUMENT = /([-+]?(?:\d+(?:\.\d*)?|\.\d+)(?:e[-+]?\d+)?)[\s,]*/giy

/** Returns undefined unless the matches of a sticky pattern cover the whole text. */
function tokenize(text: string, pattern: RegExp): RegExpExecArray[] | undefined {
  const matches = [...text.matchAll(pattern)]
  return matches.map(([match]) => match).join('') === text ? matches : undefined
}

function parseFunction([, name = '', text = '']: RegExpExecArray): TransformFunction | undefined {
  const values = tokenize(text.trim(), RE_ARGUMENT)?.map(([, number]) => Number(number))
  return values && ARGUMENT_COUNTS.get(name)?.includes(values.length) ? { name, values } : undefined
}

/** Returns undefined if the transform is not valid. */
export function parseTransform(transform: string): TransformFunction[] | undefined {
  const functions = tokenize(transform, RE_FUNCTION)?.map(parseFunction)
  return functions?.every(parsed => parsed !== undefined) ? functions : undefined
}

/** Prints a transform for svgpath, which silently skips what it can't read, even for a trailing comma. */
export function formatTransform(functions: TransformFunction[]): string {
  return functions.map(({ name, values }) => `${name}(${values.join(' ')})`).join(' ')
}
