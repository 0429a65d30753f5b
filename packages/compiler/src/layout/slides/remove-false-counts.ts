import type { Slide } from '../../model/slide.ts'
import { sliceKicker } from '../../model/slice-kicker.ts'

/** Removes a count such as "2 of 5" from the kickers of a series that lost a slide or was reordered. */
export function removeFalseCounts(slides: Slide[]): Slide[] {
  const ids = [...new Set(slides.map(({ id }) => id))]

  return slides.map(slide => {
    const { series, kicker } = slide.config
    if (!series) return slide

    const isIntact = ids.filter(id => series.includes(id)).join() === series.join()
    return isIntact ? slide : { ...slide, config: { ...slide.config, kicker: sliceKicker(kicker, 0, -1) } }
  })
}
