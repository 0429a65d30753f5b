/** `script for ID:` ties a script to the picture that it was written for, and to that picture's clicks. */
import type { RootContent } from 'mdast'
import type { Slide } from '../../model/slide.ts'
import type { TransformContext } from '../transform-context.ts'
import { listCaptionIds } from '../../model/caption-ids.ts'
import { getStartLine } from '../../model/nodes.ts'
import { isIllustrated } from '../../model/slide.ts'
import { countMarkedClicks } from './count-clicks.ts'

function listPictureIds(slide: Slide): string[] {
  const { config } = slide
  return isIllustrated(slide) && config.task === undefined ? listCaptionIds(config) : []
}

function describeMismatch(pictureId: string, script: RootContent[], slide: Slide): string | undefined {
  const ids = listPictureIds(slide)
  if (!ids.includes(pictureId))
    return `this slide shows ${ids[0] ?? 'no such picture'}. To use it anyway, remove "for ${pictureId}"`

  const marked = countMarkedClicks(script)
  const clicks = slide.illustrationClicks ?? marked
  if (clicks === marked) return undefined
  return `the picture has ${clicks} click${clicks === 1 ? '' : 's'}, not ${marked}. Write a [click] and a part for each`
}

/** Removes each script that is about other steps than its slide's. The slide then has its cues again. */
export function removeMismatchedScripts(slides: Slide[], { article, report }: TransformContext): Slide[] {
  return slides.map(slide => {
    let { notes } = slide

    for (const pictureId of new Set(notes.flatMap(({ data }) => data?.scriptFor ?? []))) {
      const script = notes.filter(({ data }) => data?.scriptFor === pictureId)
      const mismatch = describeMismatch(pictureId, script, slide)
      if (!mismatch) continue

      const message = `the script for ${pictureId} is left out, because ${mismatch}`
      report.notify(getStartLine(script[0]!, article), message, 'directive-not-applied')
      notes = notes.filter(block => !script.includes(block))
    }
    return notes === slide.notes ? slide : { ...slide, notes }
  })
}
