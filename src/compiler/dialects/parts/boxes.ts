const RE_COLONS = /^[ \t>]*(:{3,})(?!:)(.*)$/
const RE_ELEMENT = /^[ \t]*<(\/?)(details|aside)\b[^<>]*>/i
/** What holds more lines than a slide's worth or two is no box but a part of the page. */
export const MOST_IN_BOX = 80

/** Whether the side that a line closes is the last one: no other side, and no closing line, comes next. */
export function isLastSide(lines: string[], i: number, opensSide: (line: string) => boolean): boolean {
  const next = lines.slice(i + 1, i + 6).find(line => line.trim() !== '') ?? ''
  return !opensSide(next) && !/^[ \t>]*:{3,}[ \t]*$/.test(next)
}

/**
 * The lines, from 0, that stand in a box: between `:::` and `:::`, or in an element that stands apart.
 * What is never closed is none.
 * @param lines Markdown
 * @param isCode whether a line lies in code
 */
export function linesInBoxes(lines: string[], isCode: (line: number) => boolean): Set<number> {
  const open: number[] = []
  const boxed = new Set<number>()
  const close = (end: number) => {
    const start = open.pop()
    if (start === undefined || end - start > MOST_IN_BOX)
      return
    for (let i = start + 1; i < end; i++)
      boxed.add(i)
  }
  lines.forEach((line, i) => {
    const [, , words] = RE_COLONS.exec(line) ?? []
    const [, slash, element] = RE_ELEMENT.exec(line) ?? []
    if ((words === undefined && element === undefined) || isCode(i))
      return
    if (element === undefined ? words!.replace(/:+$/, '').trim() === '' : slash === '/')
      close(i)
    else if (element === undefined || !line.includes(`</${element}`))
      open.push(i)
  })
  return boxed
}
