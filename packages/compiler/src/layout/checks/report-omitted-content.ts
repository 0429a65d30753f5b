/** The last safeguard: public content that is on no slide gets a warning, unless a documented rule leaves it out. */
import type { Image, Nodes } from 'mdast'
import type { PositionedDirective } from '../../model/directive.ts'
import type { Illustration } from '../../model/illustration-types.ts'
import type { Section } from '../../model/section.ts'
import type { Slide } from '../../model/slide.ts'
import type { TransformContext } from '../transform-context.ts'
import { isNotesOnly } from '../../model/blocks.ts'
import { getIllustrationKey } from '../../model/illustration-types.ts'
import { getStartLine, toPlainText } from '../../model/nodes.ts'
import { getSlideBlocks } from '../../model/slide.ts'
import { findNodes } from '../../model/tree.ts'
import { splitIntoSections } from '../sections/build-structure.ts'

function findUnskippedImages(block: Nodes): Image[] {
  return findNodes(block, 'image', ({ data }) => data?.skipped)
}

/** The same file can be in the article twice. */
function getImageKey({ url, position }: Image): string {
  return `${position?.start.line} ${url}`
}

/** Whether the author or a rule keeps all of a section's content off the slides. */
function isSkipped({ blocks, isEmptied }: Section): boolean {
  if (isEmptied) return true
  return blocks.length > 0 && blocks.every(({ data }) => data?.skipped || data?.isUnreferenced)
}

/** The scene of a section that `slide: text` keeps off the slides is still a figure in the reading view. */
function isReadingViewFigure(directive: PositionedDirective, { article }: TransformContext): boolean {
  // The deck's structure has merged such a section into the one before it.
  const { sections } = splitIntoSections(article)
  const findSection = ({ line }: PositionedDirective) => sections.findLast(({ firstLine }) => firstLine <= line)

  const section = findSection(directive)
  const directives = article.directives.filter(other => findSection(other) === section)
  const hasPublicText = section?.blocks.some(({ data }) => !data?.private) ?? false

  const isLastScene = directive === directives.findLast(({ config }) => config.scene)
  return isLastScene && hasPublicText && directives.some(({ text }) => text)
}

/**
 * @param finalSlides the deck's slides
 * @param drafts the slides before they were fitted
 * @param illustrations the rendered scenes and exercises, and the deck config's illustrations
 * @param context the deck
 */
export function reportOmittedContent(
  finalSlides: Slide[],
  drafts: Slide[],
  illustrations: ReadonlyMap<string, Illustration>,
  context: TransformContext,
): void {
  const { article, structure, report, options } = context
  // `--short`, `--minutes`, edits and `slide: this, text` remove slides on request.
  const isVersion = options.short || options.minutes !== undefined || options.editedSlides
  const isTrimmed = isVersion || article.slideDirectives.some(({ text }) => text)
  const slides = isTrimmed ? [...finalSlides, ...drafts] : finalSlides
  const warn = (line: number, what: string, fix: string) =>
    report.warn(line, `this ${what} is on no slide. ${fix}`, 'content-omitted')
  const ids = new Set(slides.flatMap(({ id, mergedIds = [] }) => [id, id.split('/')[0], ...mergedIds]))
  const images = new Set(slides.flatMap(getSlideBlocks).flatMap(findUnskippedImages).map(getImageKey))
  const markups = new Set(slides.flatMap(({ slots }) => slots.map(({ markup }) => markup)))
  // A heading above `slide: end` keeps the footnotes of the closing slide's text.
  const closingLine = article.directives.find(({ end }) => end)?.line ?? 0
  const closingSection = structure.sections.findLast(({ firstLine }) => firstLine <= closingLine)

  for (const section of structure.sections) {
    const { id, level, firstLine, hasChildren, blocks } = section
    // The title is on the cover, and a heading with subsections is in their footer.
    const isClosing = section === closingSection && blocks.length > 0 && blocks.every(({ data }) => data?.footnote)
    const needsSlide = level > 0 && !hasChildren && !isSkipped(section) && !isClosing
    if (needsSlide && !ids.has(id)) warn(firstLine, `heading, “${toPlainText(section.title)}”,`, 'Add text below it')
    // The deck config's illustration replaces a section's images.
    if (illustrations.has(id)) continue
    for (const image of blocks.filter(block => !isNotesOnly(block)).flatMap(findUnskippedImages)) {
      const line = getStartLine(image, article)
      if (!images.has(getImageKey(image)))
        warn(line, image.data?.drawing ? 'diagram' : 'image', 'Move it below a heading of its own')
    }
  }

  const { coverImage } = article.meta
  if (coverImage && !slides[0]?.slots.length) warn(article.bodyLine, 'image', 'Shorten the text beside it')

  for (const directive of article.directives) {
    const { config, line } = directive
    const illustration = illustrations.get(getIllustrationKey(config) ?? '')
    const kind = config.task === undefined ? 'scene' : 'exercise'
    if (illustration && !markups.has(illustration.markup) && !isReadingViewFigure(directive, context))
      warn(line, kind, 'Move it below a heading of its own')
  }
}
