/** Finds where a script stores and reads output. It reads the text, because a filter can leave no trace of a value. */
const RE_ASSIGNMENT = /(\w+)="?(?:\$\(|`[^`]*`)/g
const RE_REDIRECTION = /(?:>+\s*|\btee\s+(?:-a\s+)?)["']?(?:\.\/)?([^\s"'`;&|<>()]+)/g
const RE_DIRECT_USE = /\$\(|`|\|\n?[^;&\n]*\b(?:etcdctl|read)\b/
const RE_VARIABLE = /\$\{?(\w+)/g
/** Its arguments are keys and values, not files. */
const RE_ETCDCTL_CALL = /\betcdctl\s[^|;&<`(\n]*/g
const RE_WORD_SEPARATOR = /[\s"'`;&|<>()]+(?:\.\/)?/

const listVariables = (script: string, pattern: RegExp) =>
  Array.from(script.matchAll(pattern), ([, name]) => `$${name}`)

/** The files and variables that get output: `out.json`, `$REV`. */
export function listCaptures(script: string): string[] {
  const files = Array.from(script.matchAll(RE_REDIRECTION), ([, path]) => path!)
  return [...files.filter(path => path !== '/dev/null'), ...listVariables(script, RE_ASSIGNMENT)]
}

export function readsCapture(script: string, capture: string): boolean {
  const words = script.replace(RE_REDIRECTION, '').replace(RE_ETCDCTL_CALL, '').split(RE_WORD_SEPARATOR)
  return [...words, ...listVariables(script, RE_VARIABLE)].includes(capture)
}

/** Whether output goes to another command of the same script. */
export function usesOwnOutput(script: string): boolean {
  const isDirect = RE_DIRECT_USE.test(script.replace(RE_ASSIGNMENT, ''))
  return isDirect || listCaptures(script).some(capture => readsCapture(script, capture))
}
