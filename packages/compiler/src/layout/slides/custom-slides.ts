import type { PublishedFile } from '../../model/compile-options.ts'
import type { Slide } from '../../model/slide.ts'
import type { TransformContext } from '../transform-context.ts'
import { createText } from '../../model/nodes.ts'
import { findMarkers } from '../../parse/privacy/find-markers.ts'
import { getRole } from '../layouts/registry.ts'
import { createEmptySlide } from './create-slide.ts'

function hasHideMarker({ kind, text }: PublishedFile): boolean {
  return (
    kind === 'custom slide' && findMarkers(text).some(({ name, isExempt }) => name.startsWith('slide:') && !isExempt)
  )
}

/** The ID of the first slide of a `.slide.md` file. */
export function getCustomSlideName(file: string): string {
  return file
    .split('/')
    .at(-1)!
    .replace(/\.slide\.md$/, '')
}

/** Inserts hand-written Slidev slides after the slide that has the `slide: file` directive. */
export function insertCustomSlides(
  slides: Slide[],
  { article, report, options, structure }: TransformContext,
): Slide[] {
  return article.directives.reduce((all, { file, line }) => {
    const found = file === undefined ? undefined : options.findSlide?.(file)
    if (file === undefined || !found) return all
    if ('problem' in found) {
      report.warn(line, `slide: file ${file} ${found.problem}`, 'custom-slide')
      return all
    }
    const at = all.findLastIndex(({ layout, source }) => getRole({ layout }) !== 'ending' && source.first <= line)
    const owner = structure.sections.findLast(({ firstLine }) => firstLine <= line)
    if (options.short && !slides.some(({ id, config }) => config.short && id === owner?.id)) return all

    const name = getCustomSlideName(file)
    const { section } = all[at]!
    // A marker doesn't hide a custom slide, but its author may have meant that, so no other output gets its content.
    const slidesOnly = found.files?.some(hasHideMarker) || undefined
    const customSlides = found.slides.map(({ src, title = name }, i): Slide => {
      const id = i === 0 ? name : `${name}-${i + 1}`
      const empty = createEmptySlide(id, [createText(title)], { first: line, last: line })
      return { ...empty, section, file: src, slidesOnly, publishedFiles: found.files }
    })
    return all.toSpliced(at + 1, 0, ...customSlides)
  }, slides)
}
