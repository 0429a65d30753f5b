import type { RootContent } from 'mdast'
import type { Illustration } from '../../model/illustration-types.ts'
import type { SlideContext } from './create-slide.ts'
import { isCaptionList } from '../../model/blocks.ts'
import { withData } from '../../model/nodes.ts'
import { attachDrawingCaptions, findCaptionList, splitCues } from './captions.ts'

/** A caption list that no picture takes is an ordinary list, but its cues are still speaker notes. */
export function moveCuesToNotes(blocks: RootContent[], illustration?: Illustration): RootContent[] {
  const taken = illustration?.captionCounts && blocks.find(isCaptionList)

  return blocks.flatMap(block => {
    if (block === taken) return block

    const { shown, cues } = splitCues(block)
    return [shown, ...cues.map(cue => withData(cue, { skipped: true, private: true }))]
  })
}

/** Gives a slide's caption lists to its drawings. An illustration takes its own later. */
export function resolveCaptions(
  blocks: RootContent[],
  illustration: Illustration | undefined,
  context: SlideContext,
): RootContent[] {
  if (illustration) return moveCuesToNotes(blocks, illustration)

  const captioned = attachDrawingCaptions(blocks, context)
  // Warns about the captions that belong to no drawing.
  findCaptionList(captioned, undefined, context.article)
  return moveCuesToNotes(captioned)
}
