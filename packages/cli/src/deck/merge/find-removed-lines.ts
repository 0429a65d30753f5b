import type { Deck, OmittedLines } from '#compiler'

type Slide = Deck['slides'][number]
type Block = Deck['blocks'][number] & OmittedLines

interface Section {
  depth: number
  /** From its heading to the next one. */
  blocks: Block[]
  /** The slides of those blocks. */
  slides: Slide[]
  parent?: Section
}

/** That of a heading which Podium generates for a quiz or an exercise. */
const DEEPEST = 7

/** The cover, a custom slide and Podium's closing slide have lines, but show none of their text. */
function showsArticle({ layout, file, headingId, body, slots }: Slide): boolean {
  if (file !== undefined) return headingId !== undefined
  return layout === 'end' ? body.length + slots.length > 0 : layout !== 'cover'
}

function overlaps({ source }: Slide, { first, last }: OmittedLines): boolean {
  return source.first <= last && first <= source.last
}

function listSections(deck: Deck): Section[] {
  const slides = deck.slides.filter(showsArticle)
  // Footnotes are out of order, and a generated block shares its line.
  const starts = [...new Map(deck.blocks.toReversed().map(block => [block.line, block])).values()]
  starts.sort((a, b) => a.line - b.line)

  const sections: Section[] = []
  for (const [index, block] of starts.entries()) {
    if (block.isHeading || index === 0) {
      const depth = block.depth ?? DEEPEST
      sections.push({ depth, blocks: [], slides: [], parent: sections.findLast(other => other.depth < depth) })
    }

    const lines = { first: block.line, last: (starts[index + 1]?.line ?? Number.MAX_SAFE_INTEGER) - 1 }
    sections.at(-1)!.blocks.push({ ...block, ...lines })
    sections.at(-1)!.slides.push(...slides.filter(slide => overlaps(slide, lines)))
  }
  return sections
}

function isWithin(section: Section | undefined, ancestor: Section): boolean {
  return section !== undefined && (section === ancestor || isWithin(section.parent, ancestor))
}

/** Finds the article's lines that belong only to removed slides. */
export function findRemovedLines(deck: Deck, removed: ReadonlySet<Slide>): OmittedLines[] {
  const sections = removed.size > 0 ? listSections(deck) : []
  const areRemoved = (slides: Slide[]) => slides.length > 0 && slides.every(slide => removed.has(slide))

  /** A section that has no slide, even below it, goes with the section above it. */
  function isWhollyRemoved(section: Section): boolean {
    const slides = sections.flatMap(other => (isWithin(other, section) ? other.slides : []))
    if (slides.length > 0 || !section.parent) return areRemoved(slides)

    const parentSlides = section.parent.slides.filter(({ layout }) => layout !== 'section')
    return areRemoved(parentSlides) || isWhollyRemoved(section.parent)
  }

  function isBlockRemoved(block: Block, { slides }: Section): boolean {
    // A chapter needs its heading, even without its divider.
    if (block.isHeading) return areRemoved(slides) && slides.some(({ layout }) => layout !== 'section')

    const previous = slides.findLast(({ source }) => source.first <= block.line) ?? slides[0]
    return areRemoved(slides.filter(slide => slide === previous || overlaps(slide, block)))
  }

  return sections
    .flatMap(section =>
      isWhollyRemoved(section) ? section.blocks : section.blocks.filter(block => isBlockRemoved(block, section)),
    )
    .map(({ first, last }) => ({ first, last }))
}
