/** Limit on the ruled lines added to a question to fill the space next to its images. */
const MAX_ANSWER_LINES = 11

/** All steps of a scene have the same height. In print, each is cropped to its content. */
export function cropToContent(svg: SVGSVGElement): void {
  const { y, height } = svg.getBBox()
  const { width } = svg.viewBox.baseVal
  svg.setAttribute('viewBox', `0 ${y - 4} ${width} ${height + 8}`)
  svg.setAttribute('height', String(height + 8))
}

/** Groups sentences with the image that follows them, so that they stay together. */
function groupByImage(story: Element): HTMLElement[][] {
  const groups: HTMLElement[][] = [[]]
  for (const item of story.children as HTMLCollectionOf<HTMLElement>) {
    if (groups.at(-1)!.at(-1)?.matches('.shown')) groups.push([])
    groups.at(-1)!.push(item)
  }
  const last = groups.at(-1)!
  if (groups.length > 1 && !last.at(-1)!.matches('.shown')) groups.at(-2)!.push(...groups.pop()!)
  return groups
}

function measureHeight(group: HTMLElement[]) {
  return group.at(-1)!.getBoundingClientRect().bottom - group[0]!.getBoundingClientRect().top
}

/**
 * Keeps images next to the text while it lasts. The rest, three at most, move to a row below, so that no page is half
 * empty.
 */
export function arrangeColumns(columns: HTMLElement): void {
  const story = columns.querySelector<HTMLElement>('.story')
  const text = columns.querySelector<HTMLElement>('.text')
  if (!story || !text) return
  const lines = text.querySelector('.lines')
  const line = lines?.firstElementChild as HTMLElement | undefined
  /** Height in px that extra ruled lines could fill. */
  const spare = lines && line ? (MAX_ANSWER_LINES - lines.children.length) * line.offsetHeight : 0
  const groups = groupByImage(story)
  const heights = groups.map(measureHeight)
  const textHeight = text.offsetHeight
  let beside = 1
  let used = heights[0]!
  while (beside < groups.length) {
    const isLast = beside === groups.length - 1
    if (used + heights[beside]! > textHeight + Math.max(isLast ? spare : 0, heights[beside]! / 3)) break
    used += heights[beside++]!
  }
  if (lines && line && used > textHeight) {
    const more = Math.min(MAX_ANSWER_LINES - lines.children.length, Math.floor((used - textHeight) / line.offsetHeight))
    lines.append(...Array.from({ length: more }, () => line.cloneNode()))
  }
  if (beside < groups.length) columns.after(createRow(groups.slice(beside), [...story.children]))
}

function createRow(groups: HTMLElement[][], items: Element[]): HTMLElement {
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

/** Aligns the images in a row, which the sentences above them push down by different amounts. */
export function alignRow(row: HTMLElement): void {
  const images = [...row.querySelectorAll('svg')]
  const bottoms = images.map(image => image.getBoundingClientRect().bottom)
  images.forEach(
    (image, index) =>
      (image.closest<HTMLElement>('.story')!.style.paddingTop = `${Math.max(...bottoms) - bottoms[index]!}px`),
  )
}
