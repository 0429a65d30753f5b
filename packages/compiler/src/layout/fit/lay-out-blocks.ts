import type { RootContent } from 'mdast'
import type { Slide } from '../../model/slide.ts'
import { placeBlocks } from '../layouts/registry.ts'
import { fitsOnOneSlide } from './fit-slide.ts'

/**
 * Puts blocks on a slide, in their order. The slide gets the fallback layout for their kind; the final one is chosen
 * once its title is known.
 * @returns the slide, and whether it shows the blocks without being split or shortened
 */
export function layOutBlocks(slide: Slide, blocks: RootContent[], language: string): { slide: Slide; fits: boolean } {
  const placed = placeBlocks(slide, blocks)
  return { slide: placed, fits: fitsOnOneSlide(placed, language) }
}
