/** `slide: this` directives, which target one slide and leave the rest of the deck unchanged. */
import type { Reporter } from '../diagnostics.ts'
import type { Slide } from '../slide.ts'
import type { TransformContext } from '../transform-context.ts'
import type { HiddenExtent } from './hidden-extent.ts'
import type { PositionedDirective } from './types.ts'
import { convertSlideToNotes } from '../fit/trim-to-duration.ts'
import { getRole } from '../layouts.ts'
import { createText, toPlainText } from '../markdown/nodes.ts'
import { overlaps } from './hidden-extent.ts'
import { mergeSlides } from './merge-slides.ts'

function isBoundary(slide: Slide): boolean {
  return ['cover', 'ending'].includes(getRole(slide))
}

/**
 * Returns the index of the targeted slide, or -1: the last slide that starts at or before the directive (the first, if
 * several start together), or its nth continuation.
 */
export function findTargetSlide(slides: Slide[], { line, nthSlide = 1 }: PositionedDirective): number {
  const starts = slides.map(slide => (isBoundary(slide) || slide.source.first > line ? 0 : slide.source.first))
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
        [slide, next].every(({ slots }) => slots.every(({ markup }) => !markup)) &&
        mergeSlides([slide, next], line, { language, report })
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

/** Attaches each directive to the slide that it targets, and `hide` to every slide in its extent. */
export function attachSlideDirectives(
  slides: Slide[],
  directives: PositionedDirective[],
  extents: HiddenExtent[],
  report: Reporter,
): Slide[] {
  const targets = directives.map(directive => findTargetSlide(slides, directive))
  const findCovering = (slide: Slide) =>
    isBoundary(slide) ? [] : extents.filter(extent => overlaps(extent, slide.source)).map(({ directive }) => directive)
  for (const { directive, label, isUncertain } of extents) {
    if (!isUncertain && slides.filter(slide => findCovering(slide).includes(directive)).length <= 1) continue
    report.notify(
      directive.line,
      directive.isExact
        ? `slide: this, hide only hides every slide with lines ${label}, which an earlier release may have put on one`
        : `slide: this, hide hides lines ${label}, which an earlier release may have put on one slide. ` +
            'To hide just this slide, write slide: this, hide only',
      'ambiguous-hide',
    )
  }
  directives
    .filter((directive, at) => targets[at] === -1 && !extents.some(extent => extent.directive === directive))
    .forEach(({ line, nthSlide = 1, hide, text }) =>
      // A figure may need fewer slides than in an earlier release, which loses nothing.
      (nthSlide > 1 && !hide && !text ? report.notify : report.warn)(
        line,
        `slide: this${nthSlide > 1 ? ` ${nthSlide}` : ''} matches no slide. ` +
          'Move it above the slide’s text, or remove it',
        'directive-not-applied',
      ),
    )
  return slides.map((slide, i): Slide => ({
    ...slide,
    directives: [...directives.filter((_, at) => targets[at] === i), ...findCovering(slide)],
  }))
}

/** Removes slides with `hide` or `text`. For `text`, the content moves to the previous slide's notes. */
export function removeExcludedSlides(slides: Slide[]): Slide[] {
  return slides.reduce<Slide[]>((out, slide) => {
    const before = out.at(-1)
    if (slide.directives?.some(({ hide }) => hide)) return out
    if (before && slide.directives?.some(({ text }) => text))
      return [...out.slice(0, -1), { ...before, notes: [...before.notes, ...convertSlideToNotes(slide)] }]
    return [...out, slide]
  }, [])
}

const RE_PART = / \(\d+\/\d+\)$/

/** Applies titles, questions and options. If a renamed slide was split, its later parts are renamed too. */
export function applySlideDirectives(slides: Slide[], language: string): Slide[] {
  const getPartKey = ({ id, title, split }: Slide) =>
    `${id}\n${split?.line}\n${toPlainText(title).replace(RE_PART, '')}`
  const names = slides.map(getPartKey)
  return slides.map((slide, i) => {
    const parts = slides.filter((_, at) => names[at] === names[i])
    const sharedTitle = getDirectiveTitle(parts[0]!)
    const title = getDirectiveTitle(slide) ?? sharedTitle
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

function getDirectiveTitle({ directives: own = [] }: Slide): string | undefined {
  return own.findLast(({ title }) => title !== undefined)?.title
}
