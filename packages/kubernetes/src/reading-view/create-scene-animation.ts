import type { ReadableScene } from '#cli/markup'
import type { Chapter } from '#scenes/chapter'
import type { PackedAnimation } from './scene-animation.ts'
import { UserError } from '#base/errors'
import { readMessages } from '#client/catalogs'
import { resolveLanguage } from '#client/messages'
import { createTranslator } from '#client/translate'
import { drawScene, loadRenderers } from '#components/draw'
import { getCheckpointNames } from '#scenes/slide'
import { packAnimation, packPortraitAnimation } from './pack-animation.ts'

/**
 * Renders consecutive chapters as one scene.
 * @throws UserError if one of them failed to run
 */
export async function toReadableScene(
  chapters: readonly Chapter[],
  language: string,
): Promise<ReadableScene & Record<'wide' | 'portrait', PackedAnimation>> {
  const problem = chapters.find(({ problem }) => problem !== undefined)?.problem
  if (problem !== undefined) throw new UserError(problem)
  const uiLanguage = resolveLanguage(language)
  const translate = createTranslator(uiLanguage, readMessages(uiLanguage))
  const frameLists = chapters.map(({ frames }) => frames)
  const renderers = await loadRenderers(frameLists.flat())
  const drawings = frameLists.flatMap(frames => drawScene(frames, translate, renderers))
  const runs = chapters.flatMap(getCheckpointNames)
  const last = drawings.at(-1)!
  return {
    steps: drawings.map(({ caption, altText, isPrinted, isStill }, index) => ({
      // A command that only prints something has no caption.
      caption: caption || (altText.split('\n')[0] ?? ''),
      altText,
      ...(isPrinted && { isPrinted }),
      ...(isStill && { isStill }),
      ...(runs[index] && { runs: runs[index] }),
    })),
    ...(last.simplified && { simplified: last.simplified }),
    ...(last.answer && { answer: last.answer }),
    wide: packAnimation(drawings),
    portrait: packPortraitAnimation(frameLists, translate, renderers),
  }
}
