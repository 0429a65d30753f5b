/** `slide: this` directives, which target one slide and leave the rest of the deck unchanged. */
import type { Reporter } from '../../model/diagnostics.ts'
import type { PositionedDirective } from '../../model/directive.ts'
import type { Slide } from '../../model/slide.ts'
import type { TransformContext } from '../transform-context.ts'
import { isProse } from '../../model/blocks.ts'
import { createText, toPlainText } from '../../model/nodes.ts'
import { continuesParagraph, getSlideBlocks, isIllustrated } from '../../model/slide.ts'
import { getRole } from '../layouts/registry.ts'
import { findDirectiveTitle, mergeDirectives } from '../sections/split-sections.ts'
import { mergeOnRequest } from './merge-on-request.ts'
import { moveToNotes } from './slide-to-notes.ts'

function isBoundary(slide: Slide): boolean {
  return ['cover', 'ending'].includes(getRole(slide))
}

/** Returns the first line on which a directive targets a slide. A paragraph belongs to the slide on which it starts. */
function getTargetLine(slide: Slide, previous: Slide | undefined): number {
  if (isBoundary(slide)) return Infinity
  if (!previous || !continuesParagraph(previous, slide)) return slide.source.first

  return slide.source.last > previous.source.last ? previous.source.last + 1 : Infinity
}

/**
 * Returns the index of the targeted slide, or -1: the last slide that starts at or before the directive (the first, if
 * several start together), or its nth continuation.
 */
function findTargetSlide(slides: Slide[], { line, nthSlide = 1 }: PositionedDirective): number {
  const starts = slides
    .map((slide, at) => getTargetLine(slide, slides[at - 1]))
    .map(start => (start > line ? 0 : start))
  const latest = Math.max(...starts)
  const first = latest === 0 ? -1 : starts.indexOf(latest)
  const at = first + nthSlide - 1
  // The content may have been shortened since, and now need fewer slides.
  return at === first || (slides[at]?.split && slides[at].split.line === slides[first]?.split?.line) ? at : -1
}

/** Applies `slide: this, together`. Slide breaks move and no content is lost, so a failure is a notice. */
export function mergeWithNextSlide(slides: Slide[], { article, language, report }: TransformContext): Slide[] {
  return article.slideDirectives
    .filter(({ together }) => together)
    .reduce((all, directive) => {
      const { line } = directive
      const at = findTargetSlide(all, directive)
      const [slide, next] = [all[at], all[at + 1]]
      if (!slide || !next || getRole(next) === 'ending') {
        report.notify(
          line,
          'slide: this, together has no slide after it. Remove the directive',
          'directive-not-applied',
        )
        return all
      }
      const merged =
        [slide, next].every(part => !isIllustrated(part)) && mergeOnRequest([slide, next], line, { language, report })
      if (!merged) {
        report.notify(
          line,
          `slide: this, together can't fit "${toPlainText(next.title)}" on this slide. ` +
            'Shorten either slide, or remove the directive',
          'directive-not-applied',
        )
        return all
      }
      return all.toSpliced(at, 2, { ...merged, mergedIds: [...(slide.mergedIds ?? []), next.id] })
    }, slides)
}

function reportUnmatched({ line, nthSlide = 1, text }: PositionedDirective, report: Reporter): void {
  // A figure may need fewer slides than when the directive was written, which loses nothing.
  const log = nthSlide > 1 && !text ? report.notify : report.warn
  const name = nthSlide > 1 ? `this ${nthSlide}` : 'this'
  log(line, `slide: ${name} matches no slide. Move it above the slide’s text, or remove it`, 'directive-not-applied')
}

/** Attaches each directive to the slide that it targets, and reports those that have none. */
export function attachSlideDirectives(slides: Slide[], { article, report }: TransformContext): Slide[] {
  const { slideDirectives } = article
  const targets = slideDirectives.map(directive => findTargetSlide(slides, directive))
  for (const directive of slideDirectives.filter((_, index) => targets[index] === -1))
    reportUnmatched(directive, report)

  return slides.map((slide, slideIndex) => ({
    ...slide,
    directives: slideDirectives.filter((_, index) => targets[index] === slideIndex),
  }))
}

/** Whether a slide has only text, which starts inside a paragraph, and no directive of its own. */
function continuesText(slide: Slide, previous: Slide): boolean {
  return continuesParagraph(previous, slide) && getSlideBlocks(slide).every(isProse) && !slide.directives?.length
}

/** Moves each slide with `text` to the previous slide's notes, and the rest of its last paragraph too. */
export function moveTextSlidesToNotes(slides: Slide[]): Slide[] {
  const kept: Slide[] = []
  let lastMoved: Slide | undefined

  for (const slide of slides) {
    const before = kept.at(-1)
    const isMoved = slide.directives?.some(({ text }) => text) || (lastMoved && continuesText(slide, lastMoved))

    lastMoved = isMoved ? slide : undefined
    if (before && isMoved) kept[kept.length - 1] = moveToNotes(slide, before)
    else kept.push(slide)
  }

  return kept
}

/** Merges the options of a slide's section with those of its own directives. */
export function resolveSlideConfig({ config, directives = [] }: Slide): Slide['config'] {
  return directives.length > 0 ? { ...config, ...mergeDirectives(directives).config } : config
}

const RE_PART = / \(\d+\/\d+\)$/

/** Applies titles, questions and options. If a renamed slide was split, its later parts are renamed too. */
export function applySlideDirectives(slides: Slide[], language: string): Slide[] {
  const getPartKey = ({ id, title, split }: Slide) =>
    `${id}\n${split?.line}\n${toPlainText(title).replace(RE_PART, '')}`
  const names = slides.map(getPartKey)
  return slides.map((slide, i) => {
    const parts = slides.filter((_, at) => names[at] === names[i])
    const sharedTitle = findDirectiveTitle(parts[0]!.directives ?? [])
    const title = findDirectiveTitle(slide.directives ?? []) ?? sharedTitle
    const part = title === sharedTitle && parts.length > 1 ? ` (${parts.indexOf(slide) + 1}/${parts.length})` : ''
    const config = resolveSlideConfig(slide)
    const question = slide.directives?.findLast(({ question }) => question !== undefined)?.question
    return {
      ...slide,
      ...(title === undefined ? {} : { title: [createText(`${title}${part}`)] }),
      config: question === undefined ? config : { ...config, ask: { [language]: question } },
    }
  })
}
