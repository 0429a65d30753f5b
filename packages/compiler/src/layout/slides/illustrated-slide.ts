import type { List, Paragraph, RootContent } from 'mdast'
import type { SlideConfig } from '../../model/deck-config.ts'
import type { Illustration } from '../../model/illustration-types.ts'
import type { Section } from '../../model/section.ts'
import type { Slide } from '../../model/slide.ts'
import type { LineSpan, SlideContext } from './create-slide.ts'
import { getBlockKind } from '../../model/blocks.ts'
import { toPlainText } from '../../model/nodes.ts'
import { createParagraph, sortByOrder } from '../../model/slide.ts'
import { isChoiceList } from '../layouts/question.ts'
import { getRole } from '../layouts/registry.ts'
import { excludeExcerpts, selectLead } from '../selection/excerpts.ts'
import { findCaptionList, fitCaptionList, readCaptionCues, readCaptions, readNestedCues } from './captions.ts'
import { createSlide } from './create-slide.ts'

/** Creates a slide that shows its section's illustration. */
export function createIllustratedSlide(
  section: Section,
  config: SlideConfig,
  all: RootContent[],
  illustration: Illustration,
  context: SlideContext,
  span: LineSpan,
): Slide {
  for (const { line, message, code, isNotice } of illustration.diagnostics ?? [])
    context.article.report[isNotice ? 'notify' : 'warn'](line, message, code)
  const captionList = findCaptionList(all, illustration, context.article)
  const captions = captionList && fitCaptionList(captionList, illustration)
  const blocks = all.filter(block => block !== captionList)
  const cues = blocks.find(
    (block): block is List => block.type === 'list' && block.children.length === config.steps?.length,
  )
  const ownCues = cues ? ['', ...cues.children.map(item => toPlainText(item))] : undefined
  const captioned = captions && applyCaptions(captions, illustration)
  // A list of the steps is the article's text, so it moves below a script.
  const backgroundCues = ownCues?.map(cue => `\n\n${cue}`.trimEnd())
  // A question's choices appear below the illustration.
  const choices = getRole(config) === 'question' ? blocks.filter(isChoiceList) : []
  const lead = selectLead(
    blocks.filter(block => getBlockKind(block) !== 'picture' && block !== cues && !choices.includes(block)),
    context,
  )
  const replaced = blocks.filter(block => getBlockKind(block) === 'picture')
  const beside = config.wide === false && !illustration.wide && lead.shown.length > 0
  const hidesText = config.lead === false || illustration.speaks
  return createSlide(
    section,
    config,
    {
      layout: config.layout ?? (beside ? 'picture-text' : 'picture'),
      body: [...(hidesText ? [] : lead.shown), ...choices],
      slots: [{ name: 'picture', nodes: [], markup: illustration.markup }],
      notes: sortByOrder([
        ...lead.notes,
        ...(hidesText ? excludeExcerpts(lead.shown) : []),
        ...replaced.map(toAltText),
      ]),
      cues: captioned ? (ownCues ?? captioned.cues) : (illustration.cues ?? ownCues ?? []),
      cuesWithScript: backgroundCues ?? (captioned ?? illustration).cuesWithScript,
      illustrationClicks: illustration.clicks ?? config.steps?.length,
      props: {
        ...illustration.props,
        ...(config.lead === 'below' && { captioned: true }),
        ...(captioned?.captions && { captions: captioned.captions }),
      },
    },
    span,
  )
}

/** Returns a slide's captions and cues. A scene has its own, and the list changes only those that it rewords. */
function applyCaptions(
  list: List,
  illustration: Illustration,
): Pick<Slide, 'cues' | 'cuesWithScript'> & { captions?: string[] } {
  const { captions: defaults, cues = [], cuesWithScript = [], captionCounts: [count] = [] } = illustration
  const written = readCaptions(list)
  const nested = readNestedCues(list).slice(0, count)
  if (!defaults) return { captions: written, cues: readCaptionCues(list).slice(0, count), cuesWithScript: nested }

  const captions = defaults.map((caption, step) => written[step] || caption)
  // What the scene simplifies is in `cuesWithScript`, and follows a blank line.
  const withScript = defaults.map((_, step) => (nested[step] ?? '') + (cuesWithScript[step] ?? ''))
  return {
    captions: captions.some((caption, step) => caption !== defaults[step]) ? captions : undefined,
    cues: cues.map((cue, step) => (nested[step] ? withScript[step]! : cue === defaults[step] ? captions[step]! : cue)),
    cuesWithScript: withScript,
  }
}

/** Converts an image that the illustration replaces to text for the notes. */
function toAltText(block: RootContent): RootContent {
  const [image] = (block as Paragraph).children
  return createParagraph([{ type: 'text', value: image?.type === 'image' ? image.alt || image.url : '' }], block)
}
