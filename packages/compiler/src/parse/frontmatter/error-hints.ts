/**
 * Returns a suggested fix for a common TOML error, or the parser's message.
 * @param line the line on which the parser stopped
 * @param problem the parser's message
 */
export function explainTomlError(line: string, problem: string): string {
  const [, key, after = ''] = /^\s*([\w-]+)\s*=(.*)$/.exec(line) ?? []
  const value = after.trim()
  // oxlint-disable-next-line no-control-regex
  const isOwnControl = /[\u0000-\u0008\u000B-\u001F\u007F]/.test(line)
  if (problem.startsWith('unfinished string') || (problem.startsWith('control characters') && !isOwnControl))
    return 'add the missing closing quote on this line'
  if (problem === 'invalid value' && key !== undefined) return explainTomlValue(key, value) ?? problem
  if (problem.startsWith('illegal character in key') && /^\s*[\w-]+:/.test(line))
    return 'use = instead of : on this line, or use --- instead of +++ for YAML'
  if (problem.startsWith('each key-value') && /"[^"]*"[^"#]+"/.test(value))
    return 'escape quotes inside a string as \\"'
  return problem.startsWith('unrecognised escape') ? 'write \\\\ for a backslash in the text' : problem
}

function explainTomlValue(key: string, value: string): string | undefined {
  if (value === '') return `write a value after ${key} =, or remove the line`
  if (/^(?:true|false|yes|no)$/i.test(value))
    return `write true or false, in lowercase: ${key} = ${/^[ty]/i.test(value)}`
  return /^[^"'[{\d]/.test(value)
    ? `put the text between straight quotes: ${key} = "${value.replace(/["“”„«»]/g, '').trim()}"`
    : undefined
}

/** Returns a suggested fix for a common YAML error, or the parser's message. */
export function explainYamlError(problem: string): string {
  if (problem.startsWith('Nested mappings'))
    return 'quote any value that contains a colon, and remove the indentation before keys'
  if (problem.startsWith('Missing closing')) return 'add the missing closing quote on or above this line'
  if (problem.startsWith('Unexpected scalar')) return 'put the whole value in single quotes, and double any inside it'
  if (problem.startsWith('Plain value cannot start')) return 'put the text between quotes'
  return problem
}
