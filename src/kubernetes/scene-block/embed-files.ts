import type { SceneScript, TextLookup } from '#compiler'
import { SceneBlockError } from '#compiler'

/** Manifests after `-f`, and the files of a ConfigMap or Secret. */
const RE_FILE_ARGUMENT =
  /\s(?:-f|--filename)[ =]['"]?([^\s'";|&]+\.(?:ya?ml|json))\b|\s--from-(?:env-)?file[ =]['"]?(?:[\w.-]+=)?([^\s'";|&]+)/g
/** Less than the terminal's own limit, which includes what the commands write. */
const MAX_FILES_LENGTH = 100_000

/**
 * Adds the files beside the article that a block's commands name, so that the deck is self-contained. A missing file is
 * reported when its command runs, because an earlier command may write it.
 * @param script the block
 * @param findText the lookup for includes, which decides what an article may read
 * @throws {SceneBlockError} if the files are too large
 */
export function embedFiles(script: SceneScript, findText?: TextLookup): SceneScript {
  const files = new Map(Object.entries(script.files))
  for (const { text, line } of [...script.begin, ...script.commands]) {
    for (const [, manifest, data] of text.matchAll(RE_FILE_ARGUMENT)) {
      const name = (manifest ?? data ?? '').replace(/^\.\//, '')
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
