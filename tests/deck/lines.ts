import type { Page } from 'playwright-chromium'

/** What a reader could take for something else in the lines of a picture on the board. */
export interface LineFinding {
  /** `runs over` words or another line; `astray`: its word isn't on it; `too many` messages at once */
  kind: 'runs over' | 'astray' | 'too many'
  detail: string
}

/**
 * Looks at every line of a step as the browser drew it: it runs over no words but its own, and over no other line;
 * its word lies on it or right beside it; no more than three messages go in a step.
 *
 * @param page which shows the step
 * @param root selects it
 */
export async function checkLines(page: Page, root: string): Promise<LineFinding[]> {
  return page.evaluate((root) => {
    const picture = document.querySelector(root)!
    const unit = picture.getBoundingClientRect().width / (picture as HTMLElement).offsetWidth
    const found: LineFinding[] = []
    const boxOf = (element: Element) => {
      const { x, y, width, height } = element.getBoundingClientRect()
      return { x, y: y + height * 0.2, right: x + width, bottom: y + height * 0.8 }
    }
    const pointsOf = (path: SVGPathElement) => {
      const matrix = path.getScreenCTM()!
      return Array.from({ length: Math.ceil(path.getTotalLength() / 3) }, (_, at) =>
        path.getPointAtLength(at * 3).matrixTransform(matrix))
    }
    const lines = [...picture.querySelectorAll<HTMLElement>(':scope > :not([data-away]) [data-line]')].map(element => ({
      name: element.dataset.line!,
      message: element.dataset.line!.split('/')[0]!,
      element,
      words: [...element.querySelectorAll('text')],
      // What is stroked and not filled is the line itself, not its arrow.
      points: [...element.querySelectorAll<SVGPathElement>('path')]
        .filter(path => getComputedStyle(path).fill === 'none')
        .flatMap(pointsOf),
    }))
    const texts = [...picture.querySelectorAll(':scope > :not([data-away]) text')].filter(text =>
      text.textContent?.trim())
    for (const { name, element, words, points } of lines) {
      for (const text of texts.filter(text => !element.contains(text))) {
        const box = boxOf(text)
        if (points.some(({ x, y }) => x > box.x - 2 * unit && x < box.right + 2 * unit && y > box.y && y < box.bottom))
          found.push({ kind: 'runs over', detail: `${name} runs over “${text.textContent}”` })
      }
      for (const word of words) {
        const box = boxOf(word)
        const far = Math.min(
          ...points.map(({ x, y }) =>
            Math.hypot(Math.max(box.x - x, 0, x - box.right), Math.max(box.y - y, 0, y - box.bottom))),
        )
        if (far > 14 * unit)
          found.push({ kind: 'astray', detail: `“${word.textContent}” is ${Math.round(far / unit)} px from its line` })
      }
    }
    lines.forEach((one, at) => lines.slice(at + 1).forEach((other) => {
      // Lines of one sender may leave it together.
      const [a, b] = [one.points[0]!, other.points[0]!]
      if (
        Math.hypot(a.x - b.x, a.y - b.y) > 3 * unit
        && one.points.some(p => other.points.some(q => Math.hypot(p.x - q.x, p.y - q.y) < 4 * unit))
      ) {
        found.push({ kind: 'runs over', detail: `${one.name} runs over ${other.name}` })
      }
    }))
    const messages = new Set(lines.map(({ message }) => message)).size
    if (messages > 3)
      found.push({ kind: 'too many', detail: `${messages} messages` })
    return found
  }, root)
}
