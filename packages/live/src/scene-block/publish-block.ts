import type { SceneScript, TextLookup } from '#compiler'
import type { BlockFrames } from './create-frames.ts'
import type { PlayedBlock } from './play-scene-block.ts'
import type { PublishedBlock } from './published-block.ts'
import { isPublicCommand } from '#cluster/privacy'
import { embedFiles } from './embed-files.ts'
import { loadBlockFrames, loadFilteredReplay } from './load-scene-block.ts'

const RE_EXAMPLE_FILE = /\.example\b[^/]*$/i
const RE_HERE_DOCUMENT = /<<.*\n/

const DIVERGED_NOTICE =
  'interactive mode has placeholders for private values, so its pods behave differently. ' +
  'If the values are made up, show the manifest in a code block, or add .example to its name'

/** Whether the article or the picture shows all of a script, apart from public fields. */
function isPublicScript(script: SceneScript, publicFiles: readonly string[]): boolean {
  return (
    Object.keys(script.files).length === publicFiles.length &&
    script.begin.every(({ text, captions }) => isPublicCommand(text) && !captions) &&
    script.commands.every(({ text }) => !RE_HERE_DOCUMENT.test(text))
  )
}

/**
 * Simulates a block with its real files. Only `published` may reach an output.
 * @param written the block as the article has it, whose files are the article's code blocks
 * @param language the language of the captions
 * @param findText the lookup for the other files
 * @throws {SceneBlockError} if the block can't be simulated
 */
export async function publishBlock(
  written: SceneScript,
  language: string,
  findText?: TextLookup,
): Promise<BlockFrames & { played: PlayedBlock; published: PublishedBlock }> {
  const script = embedFiles(written, findText)
  const block = await loadBlockFrames(script, language)

  const isPublicFile = (name: string) => Object.hasOwn(written.files, name) || RE_EXAMPLE_FILE.test(name)
  const publicFiles = Object.keys(script.files).filter(isPublicFile)
  // Frames are drawn without being validated, so an article can't supply them.
  if (isPublicScript(script, publicFiles) && !('prebuilt' in script)) return { ...block, published: script }

  const { replay, hasDiverged } = await loadFilteredReplay(script, publicFiles)
  if (hasDiverged) block.diagnostics.push({ line: 0, message: DIVERGED_NOTICE, code: 'scene-files', isNotice: true })

  return { ...block, published: { prebuilt: { frames: block.frames, replay } } }
}
