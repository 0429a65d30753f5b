/** The `sections` of a cover's or a divider's front matter. */
export interface SectionList {
  items: { number: number; title: string; alias: string }[]
  isNumbered: boolean
}

const SIZE_VARIABLES = {
  titleSize: '--title',
  subtitleSize: '--subtitle',
  sectionSize: '--section-size',
  numberWidth: '--number-width',
  itemSize: '--item-size',
  itemGap: '--row-gap',
}

/** Returns the sizes that the compiler fitted, as CSS variables. A hand-written slide has none. */
export function getTitleSlideStyle(frontmatter: Record<string, unknown>): Record<string, string> {
  const style: Record<string, string> = {}
  for (const [key, variable] of Object.entries(SIZE_VARIABLES)) {
    if (typeof frontmatter[key] === 'number') style[variable] = `${frontmatter[key]}px`
  }
  if (typeof frontmatter.titleLeading === 'number') style['--leading'] = String(frontmatter.titleLeading)
  return style
}
