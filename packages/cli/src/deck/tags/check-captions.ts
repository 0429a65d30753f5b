import type { SourceSlideInfo } from '@slidev/types'
import type { TagProblem } from '../../extension.ts'
import { isNode, isSeq, parseDocument } from 'yaml'
import { parseCaptions } from '#client/pictures'
import { fitsStepCaption, LONG_CAPTION_WARNING } from '#compiler/captions'
import { showsStepCaptions } from '../../component-files.ts'
import { readComponentTags } from '../../slidev/read-component-tags.ts'

const RE_DIAGRAM_CAPTIONS = /^\s*%% captions\b/m

/** Returns the index of the line on which a caption starts. */
function findCaptionLine(frontmatter: string, step: number): number {
  const list = parseDocument(frontmatter).get('captions', true)
  const node: unknown = isSeq(list) ? list.items[step] : list
  const offset = isNode(node) ? node.range?.[0] : undefined
  return frontmatter.slice(0, offset ?? 0).split('\n').length - 1
}

/**
 * Reports the `captions` in a slide's front matter that are too long.
 * @param slide a hand-written slide
 * @param lines those of its file
 */
export function findLongCaptions(slide: SourceSlideInfo, lines: readonly string[]): TagProblem[] {
  const { frontmatter, content, start, contentStart } = slide
  const longSteps = (parseCaptions(frontmatter.captions) ?? []).flatMap((text, step) =>
    fitsStepCaption(text) ? [] : step,
  )
  if (longSteps.length === 0) return []

  const isShown =
    RE_DIAGRAM_CAPTIONS.test(content) ||
    readComponentTags(content).some(({ component }) => showsStepCaptions(component))
  if (!isShown) return []

  const yaml = lines.slice(start + 1, contentStart - 1).join('\n')
  return longSteps.map(step => ({
    code: 'scene-text-cut',
    // From the start of the content, like a tag's line.
    line: start + 2 + findCaptionLine(yaml, step) - contentStart,
    message: LONG_CAPTION_WARNING,
  }))
}
