import { parseSync } from '@slidev/parser'
import { findParentSlide, resolveMovedSlide } from '../../packages/client/src/migrations/resolve-moved-slide.ts'
import { readText } from '../talk/create-clone.ts'

/** Parses a deck, and opens its slides by URL as the site does. */
export function readDeck(folder: string, name: string) {
  const text = readText(folder, name)
  const { slides } = parseSync(text, name)
  const find = (id: string | undefined) => slides.find(({ frontmatter }) => frontmatter.routeAlias === id)
  const isSlide = (id: string) => find(id) !== undefined
  const open = (id: string) => {
    const target = resolveMovedSlide(id, slides[0]!.frontmatter.moved ?? {}, isSlide) ?? findParentSlide(id, isSlide)
    const slide = target && find(target.slide)
    return slide?.frontmatter.src ? { ...slide, content: readText(folder, slide.frontmatter.src.split('#')[0]) } : slide
  }
  return { text, slides, open }
}
