/** The steps of the code beside a drawing. Both renderers put its `{1|2-3}` in `data-line-steps`. */
import { parseRangeString } from '@slidev/parser/utils'
import { highlightLines } from './highlight-lines.ts'

const STEPPED_CODE = '.code-drawing [data-line-steps]'
const LINES = 'code > .line'

/** Lists the indexes of the lines that each step names by number. `all` names none. */
function listLineSteps(code: HTMLElement): number[][] {
  const first = Number(code.style.getPropertyValue('--start'))
  const last = first + code.querySelectorAll(LINES).length - 1
  const ranges = code.dataset.lineSteps!.split('|')

  return ranges.map(range => (/\d/.test(range) ? parseRangeString(last, range).map(number => number - first) : []))
}

/**
 * Gives each line the click of the first step that names it. The others are there from the start, unless the last step
 * is `all`. The PowerPoint export animates the lines by `data-click`.
 */
export function markLineClicks(slide: Element): void {
  const code = slide.querySelector<HTMLElement>(STEPPED_CODE)
  if (!code) return

  const steps = listLineSteps(code)
  const unnamedClick = steps.at(-1)!.length === 0 ? steps.length - 1 : 0

  code.querySelectorAll<HTMLElement>(LINES).forEach((line, index) => {
    const named = steps.findIndex(step => step.includes(index))
    const click = named < 0 ? unnamedClick : named
    if (click > 0) line.dataset.click = String(click)
  })
}

/** Hides the marked lines of later clicks. They keep their space. */
export function revealLines(slide: Element, click: number): void {
  for (const line of slide.querySelectorAll<HTMLElement>(`${STEPPED_CODE} .line[data-click]`))
    line.classList.toggle('waiting', Number(line.dataset.click) > click)
}

/** Gives a printed page the lines and the highlight of one click, instead of those of all clicks. */
export function showPrintedLines(page: Element, click: number): void {
  const code = page.querySelector<HTMLElement>(STEPPED_CODE)
  if (!code) return

  const steps = listLineSteps(code)
  const highlighted = steps[click] ?? steps.at(-1)!
  highlightLines(code, index => highlighted.length === 0 || highlighted.includes(index))
  revealLines(page, click)
}
