import type { SceneScript, TextLookup } from '#compiler'
import type { ScriptCommand } from '../record/recording.ts'
import { isSecretFile, listFileArguments, SceneBlockError } from '#compiler'

/** Less than the terminal's own limit, which includes what the commands write. */
const MAX_FILES_LENGTH = 100_000

/**
 * Adds the files beside the article that a block's commands name. They must not be published. A missing file is
 * reported when its command runs, because an earlier command may write it.
 * @param script the block
 * @param findText the lookup for includes, which decides what an article may read
 * @throws {SceneBlockError} if the files are too large
 */
export function embedFiles(script: SceneScript, findText?: TextLookup): SceneScript {
  const files = new Map(Object.entries(script.files))
  for (const { text, line } of [...script.begin, ...script.commands]) {
    for (const name of listFileArguments(text)) {
      const content = files.get(name) ?? (/^(?:\w+:)?\//.test(name) ? undefined : findText?.(name))
      if (content !== undefined) files.set(name, content.replace(/\r\n?/g, '\n'))
      if ([...files.values()].join('').length > MAX_FILES_LENGTH)
        throw new SceneBlockError(
          line,
          `the files have more than ${MAX_FILES_LENGTH / 1_000} kB. Use a shorter manifest`,
        )
    }
  }
  return { ...script, files: Object.fromEntries(files) }
}

/**
 * Explains why a command couldn't read a file. Returns undefined if that isn't its problem.
 */
export function explainUnreadFile({ text, mustFail }: ScriptCommand, output: string): string | undefined {
  const [, manifest, data] = /the path "(.*?)" does not exist|error reading (.*?): no such file/.exec(output) ?? []
  const isEmptyFolder = output.includes('no objects passed to apply') && /(?:-f|--filename)[ =]\.\/?(?:\s|$)/.test(text)
  const name = isEmptyFolder ? '.' : (manifest ?? data)
  if (name === undefined || (mustFail && !manifest)) return undefined
  const addBlock = `title="${name}" to a ${data ? 'code' : 'YAML'} block above`
  if (!data && /(?:^|\/)[^./]*$|^\.$|\*/.test(name))
    return `a scene reads no folder or pattern. Name each file, as in -f ${name.replace(/\/?(?:[^*/]*\*[^\n\r/\u2028\u2029]*(?:[\n\r\u2028\u2029][^*/]*\*[^\n\r/\u2028\u2029]*)*(?:\/.*)?)?$/, '') || '.'}/app.yaml`
  if (isSecretFile(name) || /(?:^|\/)\.[^./]/.test(name))
    return `"${name}" isn't read, because it may hold secrets. Add ${addBlock}, with made-up values`
  if (!data && !/\.(?:ya?ml|json)$/i.test(name))
    return `"${name}" isn't read. End its name with .yaml, or add ${addBlock}`
  return `no file "${name}". Add ${addBlock}, or put the file beside the article`
}
