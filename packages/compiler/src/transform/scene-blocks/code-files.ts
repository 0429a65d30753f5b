import type { Code } from 'mdast'

/** A flag and its value: one shell word, with its quotes and escapes. */
const RE_FILE_ARGUMENT =
  /\s(?:(-f[ =]|-f(?![ =])|--filename[ =])|--from-(?:env-)?file[ =]) *((?:"[^"\n]*"|'[^'\n]*'|\\.|[^\s'"\\;|&()<>`])+)/g

/** Lists the manifests after `-f`, and the files of a ConfigMap or Secret. */
export function listFileArguments(command: string): string[] {
  return [...command.matchAll(RE_FILE_ARGUMENT)].flatMap(([, isManifest, word = '']) =>
    word
      .replaceAll(/"([^"]*)"|'([^']*)'|\\(.)/g, '$1$2$3')
      .split(',')
      .filter(name => !isManifest || /\.(?:ya?ml|json)$/i.test(name))
      .map(name => (isManifest ? name : name.replace(/^[\w.-]+=/, '')).replace(/^\.\//, '')),
  )
}

export function readCodeTitle({ meta }: Code): string | undefined {
  const [, quoted, bare] = /\b(?:title|filename)=(?:["']([^"']*)["']|([^\s}]+))/.exec(meta ?? '') ?? []
  return quoted ?? bare
}

/** A diff stands for its new version. */
export function readCodeFile({ value, data }: Code): string {
  const removed = new Set(data?.marks?.removed)
  return value
    .split('\n')
    .filter((_, index) => !removed.has(index))
    .join('\n')
}

export function describePrivateFile(name: string): string {
  return `the scene would publish "${name}", which is private. Use slide: text for it`
}
