import type { List } from 'mdast'
import type { Slide } from '../../model/slide.ts'
import type { TransformContext } from '../transform-context.ts'
import { getSlideBlocks } from '../../model/slide.ts'
import { LAYOUTS } from '../layouts/registry.ts'

/** Sets the click count of slides with an incremental list. Warns about `slide: incremental` without a list. */
export function addItemClicks(slides: Slide[], { article: { meta }, report }: TransformContext): Slide[] {
  // An illustration beside a list has its own clicks.
  const countItems = ({ layout, body, slots }: Slide) =>
    LAYOUTS[layout].hasList && !slots.some(({ markup }) => markup)
      ? body.find((block): block is List => block.type === 'list')?.children.length
      : undefined
  const withList = new Set(slides.flatMap(slide => (countItems(slide) ? [slide.id] : [])))
  const warned = new Set<string>()
  return slides.map(slide => {
    const {
      config: { incremental = meta.incremental },
      id,
      source,
      props,
    } = slide
    if (slide.config.incremental && !withList.has(id) && !warned.has(id)) {
      warned.add(id)
      const hasList = slides.some(other => other.id === id && getSlideBlocks(other).some(({ type }) => type === 'list'))
      const reason = hasList
        ? 'this layout shows its list all at once. Give the list a slide of its own'
        : 'there is no list to reveal here. Add one'
      report[slide.isVerbatim ? 'notify' : 'warn'](
        source.first,
        `slide: incremental has no effect: ${reason}, or remove the directive`,
        'directive-not-applied',
      )
    }
    const items = countItems(slide)
    return incremental && items ? { ...slide, props: { ...props, itemClicks: items } } : slide
  })
}
