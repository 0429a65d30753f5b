/** A slides.md of 0.11.0 has its checksums in one comment in the headmatter: `# Parts: SLIDE,SLIDE;HIDDEN.` */

const RE_PARTS_LINE = /^[ \t]*# Parts: ([\w+/,]+);([\w+/]*)\.[ \t]*\r?\n/m
const RE_CHECKSUM = /.{6}/g

/** Converts the comment to the entries of a checksum block. */
export function readPartsLine(deck: string): string[] | undefined {
  const [, slides, hidden = ''] = RE_PARTS_LINE.exec(deck) ?? []
  if (!slides) return undefined

  return [
    ...slides.split(',').map(slide => `${slide.slice(0, 6)}:${slide.slice(6)}`),
    ...Array.from(hidden.matchAll(RE_CHECKSUM), ([checksum]) => `hidden:${checksum}`),
  ]
}

export function removePartsLine(deck: string): string {
  return deck.replace(RE_PARTS_LINE, '')
}
