import type { IllustrationContext } from '#cli/extension'
import type { Illustration, IllustrationRequest, SceneScript } from '#compiler'
import { ArticleError, SceneBlockError } from '#compiler'
import { formatCommand } from '../record/public-view.ts'
import { getBlockName } from './block-name.ts'
import { publishBlock } from './publish-block.ts'

export interface ResolvedSceneBlock {
  illustration: Illustration
  /** The commands with a numbered caption for each click, in the block's syntax. */
  listing: string[]
}

/** JSON without characters that HTML or Markdown would interpret. */
function toInertJson(value: unknown): string {
  return JSON.stringify(value).replace(/[<>&'`$]/g, char => `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`)
}

/**
 * Simulates an article's `scene` block.
 * @throws {ArticleError} if it can't be simulated
 */
export async function resolveSceneBlock(
  { config, line }: IllustrationRequest,
  { article, language, findText }: Pick<IllustrationContext, 'article' | 'language'> & Partial<IllustrationContext>,
): Promise<ResolvedSceneBlock> {
  try {
    const script = config.input as unknown as SceneScript
    const { captions, simplified = '', played, diagnostics, published } = await publishBlock(script, language, findText)
    const commands = script.commands.map(formatCommand)
    const cues = played.steps.map(({ command }, index) => {
      const cue = captions[index] || commands[command?.index ?? -1] || ''
      return index === captions.length - 1 ? `${cue}\n\n${simplified}`.trim() : cue
    })
    const listing = script.commands.flatMap(({ text, mustFail, seconds }, index) => [
      ...played.steps.flatMap(({ command }, step) =>
        command?.index === index && captions[step] ? [`# ${command.click}/${command.total} ${captions[step]}`] : [],
      ),
      `${mustFail ? '! ' : ''}${text}`,
      ...(seconds === undefined ? [] : [`sleep ${seconds}`]),
    ])
    return {
      illustration: {
        markup: `<Scene name="${getBlockName(published)}" :input='${toInertJson(published)}' />`,
        cues,
        cuesWithScript: [`\n\n${simplified}`.trimEnd()],
        clicks: cues.length - 1,
        captions,
        captionCounts: [captions.length],
        limitsCaptions: true,
        wide: true,
        speaks: true,
        props: { preload: false },
        diagnostics: diagnostics.map(each => ({
          ...each,
          line: line + each.line,
          message: `scene: ${each.message}`,
        })),
      },
      listing,
    }
  } catch (error) {
    if (!(error instanceof SceneBlockError)) throw error
    throw new ArticleError(article, line + error.line, `scene: ${error.message}`, 'invalid-scene')
  }
}
