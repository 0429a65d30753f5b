/** Lines to write on that a question gets at most, to fill the room beside its pictures. */
const MOST_LINES = 11

/** All steps of a scene have pictures of one height; on paper each takes what it needs. */
export function crop(svg: SVGSVGElement): void {
  const { y, height } = svg.getBBox()
  const { width } = svg.viewBox.baseVal
  svg.setAttribute('viewBox', `0 ${y - 4} ${width} ${height + 8}`)
  svg.setAttribute('height', String(height + 8))
}

/** Sentences up to a picture's own: they stay together. */
function groupsOf(story: Element): HTMLElement[][] {
  const groups: HTMLElement[][] = [[]]
  for (const item of story.children as HTMLCollectionOf<HTMLElement>) {
    if (groups.at(-1)!.at(-1)?.matches('.shown'))
      groups.push([])
    groups.at(-1)!.push(item)
  }
  const last = groups.at(-1)!
  if (groups.length > 1 && !last.at(-1)!.matches('.shown'))
    groups.at(-2)!.push(...groups.pop()!)
  return groups
}

function heightOf(group: HTMLElement[]) {
  return group.at(-1)!.getBoundingClientRect().bottom - group[0]!.getBoundingClientRect().top
}

/**
 * Pictures stand beside the text as long as there is text;
 * what is left, three at most, stands in a row below it, so that no page is half empty.
 */
export function arrange(columns: HTMLElement): void {
  const story = columns.querySelector<HTMLElement>('.story')
  const text = columns.querySelector<HTMLElement>('.text')
  if (!story || !text)
    return
  const lines = text.querySelector('.lines')
  const line = lines?.firstElementChild as HTMLElement | undefined
  /** px that more lines could fill. */
  const spare = lines && line ? (MOST_LINES - lines.children.length) * line.offsetHeight : 0
  const groups = groupsOf(story)
  const heights = groups.map(heightOf)
  const room = text.offsetHeight
  let beside = 1
  let used = heights[0]!
  while (beside < groups.length) {
    const isLast = beside === groups.length - 1
    if (used + heights[beside]! > room + Math.max(isLast ? spare : 0, heights[beside]! / 3))
      break
    used += heights[beside++]!
  }
  if (lines && line && used > room) {
    const more = Math.min(MOST_LINES - lines.children.length, Math.floor((used - room) / line.offsetHeight))
    lines.append(...Array.from({ length: more }, () => line.cloneNode()))
  }
  if (beside < groups.length)
    columns.after(rowOf(groups.slice(beside), [...story.children]))
}

function rowOf(groups: HTMLElement[][], items: Element[]): HTMLElement {
  const row = document.createElement('div')
  row.className = 'row'
  for (const group of groups) {
    const cell = document.createElement('ol')
    cell.className = 'story'
    cell.start = items.indexOf(group[0]!) + 1
    cell.style.counterReset = `step ${cell.start - 1}`
    cell.append(...group)
    row.append(cell)
  }
  return row
}

/** Sentences that come before a picture push it down: all of a row stand on one line. */
export function level(row: HTMLElement): void {
  const pictures = [...row.querySelectorAll('svg')]
  const feet = pictures.map(picture => picture.getBoundingClientRect().bottom)
  pictures.forEach(
    (picture, at) => (picture.closest<HTMLElement>('.story')!.style.paddingTop = `${Math.max(...feet) - feet[at]!}px`),
  )
}
