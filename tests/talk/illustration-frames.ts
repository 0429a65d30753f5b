import { findTalkCaptions } from '../../packages/cli/src/slidev/borrow-captions.ts'
import { getIllustrationFrames } from '../../talk/components/render-static.ts'

/** Returns an illustration's frames with the captions that it has in the talk. */
export function getCaptionedFrames(component: string, props: Record<string, unknown>, language: string) {
  return getIllustrationFrames(component, props, language, findTalkCaptions(component, props, language))
}
