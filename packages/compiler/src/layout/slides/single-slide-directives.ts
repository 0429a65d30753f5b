/** `slide: this` directives, which target one slide and leave the rest of the deck unchanged. */
import type { RootContent } from 'mdast'
import type { Reporter } from '../../model/diagnostics.ts'
import type { PositionedDirective } from '../../model/directive.ts'
import type { Slide } from '../../model/slide.ts'
import type { TransformContext } from '../transform-context.ts'
import { isProse } from '../../model/blocks.ts'
import { createText, getLineRange, toPlainText } from '../../model/nodes.ts'
import { continuesParagraph, getSlideBlocks, isIllustrated } from '../../model/slide.ts'
import { getRole } from '../layouts/registry.ts'
import { findDirectiveTitle } from '../sections/split-sections.ts'
import { convertSlideToNotes } from '../selection/trim-to-duration.ts'
import { mergeOnRequest } from './merge-on-request.ts'

export function isBoundary(slide: Slide): boolean {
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

/** Applies `slide: this, together`. Warns if the two slides don't fit on one. */
export function mergeWithNextSlide(slides: Slide[], { article, language, report }: TransformContext): Slide[] {
  return article.slideDirectives
    .filter(({ together }) => together)
    .reduce((all, directive) => {
      const { line } = directive
      const at = findTargetSlide(all, directive)
      const [slide, next] = [all[at], all[at + 1]]
      if (!slide || !next || getRole(next) === 'ending') {
        report.warn(line, 'slide: this, together has no slide after it. Remove the directive', 'directive-not-applied')
        return all
      }
      const merged =
        [slide, next].every(part => !isIllustrated(part)) && mergeOnRequest([slide, next], line, { language, report })
      if (!merged) {
        report.warn(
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

/** Attaches each directive to the slide that it targets. */
export function attachSlideDirectives(slides: Slide[], { article }: TransformContext): Slide[] {
  const targets = article.slideDirectives.map(directive => findTargetSlide(slides, directive))
  return slides.map((slide, slideIndex) => ({
    ...slide,
    directives: article.slideDirectives.filter((_, index) => targets[index] === slideIndex),
  }))
}

export function findHideDirective({ directives }: Slide): PositionedDirective | undefined {
  return directives?.find(({ hide }) => hide)
}

function reportUnmatched({ line, nthSlide = 1, hide, text }: PositionedDirective, report: Reporter): void {
  // A figure may need fewer slides than in an earlier release, which loses nothing.
  const log = nthSlide > 1 && !hide && !text ? report.notify : report.warn
  const name = nthSlide > 1 ? `this ${nthSlide}` : 'this'
  log(line, `slide: ${name} matches no slide. Move it above the slide’s text, or remove it`, 'directive-not-applied')
}

/** Records the lines that `slide: this, hide` hides, and reports the directives that are left without a target. */
export function markHiddenSlides(
  input: Slide[],
  { article, report, hideDirectives, hidden }: TransformContext,
): Slide[] {
  const { slides, extents } = hideDirectives?.apply(input, article) ?? { slides: input, extents: [] }
  hidden.push(
    ...extents.map(({ first, last }) => ({ first, last })),
    ...slides.filter(findHideDirective).map(({ source }) => source),
  )

  // An extent has the directive as an earlier release read it, which is another object.
  const applied = new Set(slides.flatMap(slide => slide.directives ?? []))
  const hidingLines = new Set(extents.map(({ directive }) => directive.line))
  for (const directive of article.slideDirectives) {
    const isApplied = applied.has(directive) || (directive.hide && hidingLines.has(directive.line))
    if (!isApplied) reportUnmatched(directive, report)
  }

  // A slide's notes can come from outside its own lines. `addFootnotes` removes hidden footnotes.
  const isHidden = (note: RootContent) => {
    if (!note.position || note.data?.footnote !== undefined || note.data?.private) return false
    const { first, last } = getLineRange(note, article)
    return hidden.some(range => range.first <= first && last <= range.last)
  }
  return hidden.length > 0
    ? slides.map(slide => ({ ...slide, notes: slide.notes.filter(note => !isHidden(note)) }))
    : slides
}

/** Whether a slide has only text, which starts inside a paragraph, and no directive of its own. */
function continuesText(slide: Slide, previous: Slide): boolean {
  return continuesParagraph(previous, slide) && getSlideBlocks(slide).every(isProse) && !slide.directives?.length
}

/**
 * Removes slides with `hide` or `text`. For `text`, the content moves to the previous slide's notes, and so does the
 * rest of its last paragraph.
 */
export function removeExcludedSlides(slides: Slide[]): Slide[] {
  const kept: Slide[] = []
  let lastMoved: Slide | undefined

  for (const slide of slides.filter(slide => !findHideDirective(slide))) {
    const before = kept.at(-1)
    const isMoved = slide.directives?.some(({ text }) => text) || (lastMoved && continuesText(slide, lastMoved))

    lastMoved = isMoved ? slide : undefined
    if (before && isMoved)
      kept[kept.length - 1] = { ...before, notes: [...before.notes, ...convertSlideToNotes(slide)] }
    else kept.push(slide)
  }

  return kept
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
    const config = Object.assign(
      {},
      slide.config,
      ...(slide.directives ?? []).map(({ config }) => config),
    ) as Slide['config']
    const question = slide.directives?.findLast(({ question }) => question !== undefined)?.question
    return {
      ...slide,
      ...(title === undefined ? {} : { title: [createText(`${title}${part}`)] }),
      config: question === undefined ? config : { ...config, ask: { [language]: question } },
    }
  })
}
