import type { List } from 'mdast'
import type { Slide } from '../../model/slide.ts'
import type { TransformContext } from '../transform-context.ts'
import { getSlideBlocks } from '../../model/slide.ts'
import { LAYOUTS } from '../layouts/registry.ts'

/** An illustration beside a list has its own clicks. */
function countItems({ layout, body, slots }: Slide): number | undefined {
  if (!LAYOUTS[layout].hasList || slots.some(({ markup }) => markup)) return undefined
  return body.find((block): block is List => block.type === 'list')?.children.length
}

function hasLineSteps({ layout, body }: Slide): boolean {
  const code = body.find(block => block.type === 'code')
  return layout === 'code-drawing' && (code?.data?.marks?.highlights.length ?? 0) > 1
}

function explainNoEffect(section: Slide[]): string {
  const types = new Set(section.flatMap(getSlideBlocks).map(({ type }) => type))
  if (types.has('list')) return 'this layout shows its list all at once. Give the list a slide of its own'
  if (types.has('code'))
    return 'code is revealed only in the layout code-drawing. Give it steps such as {1|2-3} and a drawing beside it'

  return 'there is no list to reveal here. Add one'
}

/** Reveals the list items of incremental slides, or the code beside a drawing. Warns if there is nothing to reveal. */
export function addItemClicks(slides: Slide[], { article: { meta }, report }: TransformContext): Slide[] {
  const handled = new Set(slides.filter(slide => countItems(slide) || hasLineSteps(slide)).map(({ id }) => id))

  return slides.map(slide => {
    const { config, id, source, props } = slide
    if (config.incremental && !handled.has(id)) {
      handled.add(id)
      const reason = explainNoEffect(slides.filter(other => other.id === id))
      report[slide.isVerbatim ? 'notify' : 'warn'](
        source.first,
        `slide: incremental has no effect: ${reason}, or remove the directive`,
        'directive-not-applied',
      )
    }

    // The front matter's `incremental` is only about lists.
    if (config.incremental && hasLineSteps(slide)) return { ...slide, props: { ...props, revealsLines: true } }

    const items = countItems(slide)
    return (config.incremental ?? meta.incremental) && items
      ? { ...slide, props: { ...props, itemClicks: items } }
      : slide
  })
}
