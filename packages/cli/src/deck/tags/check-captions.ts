import type { SourceSlideInfo } from '@slidev/types'
import type { TagProblem } from '../../extension.ts'
import { isNode, isSeq, parseDocument } from 'yaml'
import { parseCaptions } from '#client/pictures'
import { fitsStepCaption, LONG_CAPTION_WARNING } from '#compiler/captions'
import { findComponentFile, showsStepCaptions } from '../../component-files.ts'
import { findIllustrationFile, readViewClicks } from '../../illustration-files.ts'
import { readComponentTags } from '../../slidev/read-component-tags.ts'

interface CaptionProblem extends Omit<TagProblem, 'line'> {
  step: number
}

const RE_DIAGRAM_CAPTIONS = /^\s*%% captions\b/m

/** Returns the index of the line on which a caption starts. */
function findCaptionLine(frontmatter: string, step: number): number {
  const list = parseDocument(frontmatter).get('captions', true)
  const node: unknown = isSeq(list) ? list.items[step] : list
  const offset = isNode(node) ? node.range?.[0] : undefined
  return frontmatter.slice(0, offset ?? 0).split('\n').length - 1
}

function findLongCaptions(captions: string[], content: string): CaptionProblem[] {
  const longSteps = captions.flatMap((text, step) => (fitsStepCaption(text) ? [] : step))
  if (longSteps.length === 0) return []

  const isShown =
    RE_DIAGRAM_CAPTIONS.test(content) ||
    readComponentTags(content).some(({ component }) => showsStepCaptions(component))
  return isShown ? longSteps.map(step => ({ code: 'scene-text-cut', step, message: LONG_CAPTION_WARNING })) : []
}

/** Returns undefined unless the slide's only component is an illustration, and its tag shows which view it has. */
function countSteps(content: string): number | undefined {
  const [tag, ...others] = readComponentTags(content).filter(({ component }) => findComponentFile(component))
  const file = tag && others.length === 0 && !RE_DIAGRAM_CAPTIONS.test(content) && findIllustrationFile(tag.component)
  if (!file) return undefined

  const views = readViewClicks(file)
  const clicks = views.get(views.size === 1 ? 'default' : (tag.props.view ?? ''))
  return clicks === undefined ? undefined : clicks + 1
}

function findSurplusCaptions(captions: string[], content: string): CaptionProblem[] {
  const steps = captions.length > 1 ? countSteps(content) : undefined
  if (steps === undefined || captions.length <= steps) return []

  const message = `the picture ends at step ${steps}. Merge this caption and any below it into the others, or remove them`
  return [{ code: 'caption-count', step: steps, message }]
}

/**
 * Reports the `captions` in a slide's front matter that are too long, or that have no step.
 * @param slide a hand-written slide
 * @param lines those of its file
 */
export function checkSlideCaptions(slide: SourceSlideInfo, lines: readonly string[]): TagProblem[] {
  const { frontmatter, content, start, contentStart } = slide
  const captions = parseCaptions(frontmatter.captions) ?? []
  const yaml = lines.slice(start + 1, contentStart - 1).join('\n')

  return [...findLongCaptions(captions, content), ...findSurplusCaptions(captions, content)].map(
    ({ step, ...problem }) => ({
      ...problem,
      // From the start of the content, like a tag's line.
      line: start + 2 + findCaptionLine(yaml, step) - contentStart,
    }),
  )
}
