import type { ReadableScene } from '#cli/markup'
import type { Chapter } from '#scenes/chapter'
import type { SceneData } from '#scenes/register'
import type { PackedAnimation } from './scene-animation.ts'
import { UserError } from '#base/errors'
import { readMessages } from '#client/catalogs'
import { resolveLanguage } from '#client/messages'
import { createTranslator } from '#client/translate'
import { loadRenderers } from '#components/draw'
import { getCheckpointNames } from '#scenes/slide'
import { packPortraitAnimation, WIDE_SIZE } from './pack-animation.ts'

/**
 * Renders consecutive chapters as one scene. Its landscape animation reuses what was drawn for a slide.
 * @throws UserError if one of them failed to run
 */
export async function toReadableScene(
  chapters: readonly Chapter[],
  drawn: SceneData,
  language: string,
): Promise<ReadableScene & Record<'wide' | 'portrait', PackedAnimation>> {
  if ('problem' in drawn) throw new UserError(drawn.problem)

  const uiLanguage = resolveLanguage(language)
  const translate = createTranslator(uiLanguage, readMessages(uiLanguage))
  const frameLists = chapters.map(({ frames }) => frames)
  const renderers = await loadRenderers(frameLists.flat())
  const runs = chapters.flatMap(getCheckpointNames)
  const last = drawn.steps.at(-1)!

  return {
    steps: drawn.steps.map(({ caption, altText, isPrinted, isStill }, index) => ({
      // A command that only prints something has no caption.
      caption: caption || (altText.split('\n')[0] ?? ''),
      altText,
      ...(isPrinted && { isPrinted }),
      ...(isStill && { isStill }),
      ...(runs[index] && { runs: runs[index] }),
    })),
    ...(last.simplified && { simplified: last.simplified }),
    ...(last.answer && { answer: last.answer }),
    wide: { size: WIDE_SIZE, all: drawn.parts, steps: drawn.steps.map(({ parts, lines }) => ({ parts, lines })) },
    portrait: packPortraitAnimation(frameLists, translate, renderers),
  }
}
