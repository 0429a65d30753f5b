import type { Page } from 'playwright-core'

/** In mm. */
export interface TextArea {
  width: number
  height: number
}

/** Runs in the page. On the screen, columns of the page's size break where the printed pages will. */
function shrinkPictures({ width, height }: TextArea): void {
  /** Smaller than usual, down to the size of a step's picture. */
  const SCALES = Array.from({ length: 16 }, (_, index) => 0.62 - index * 0.02)
  const FULL_PAGE = 0.85
  /** To fill a page that has less, a slide's notes may continue on the next one. */
  const SHORT_PAGE = 0.7

  const sheet = document.querySelector<HTMLElement>('.notes-pages')!
  const [title, ...slides] = [...sheet.children] as HTMLElement[]
  /** The blocks since the last one that started a page. The others are hidden, so each layout is short. */
  let shown = [title!]

  const getStart = (block: Element) => block.getClientRects()[0]!
  const getEnd = (block: Element) => [...block.getClientRects()].at(-1)!
  const startsPage = (slide: Element) => getStart(slide).left !== getEnd(shown.at(-1)!).left
  const isSplit = (slide: Element) => slide.getClientRects().length > 1

  function shrinkUntil(blocks: HTMLElement[], fits: () => boolean): boolean {
    for (const scale of ['', ...SCALES]) {
      for (const { style } of blocks) style.setProperty('--fitted-scale', `${scale}`)
      if (fits()) return true
    }

    for (const { style } of blocks) style.removeProperty('--fitted-scale')
    return false
  }

  /** Tries in turn: the rest of the previous page, a page of its own, and both. */
  function place(slide: HTMLElement): void {
    const page = sheet.getBoundingClientRect()
    const end = getEnd(shown.at(-1)!)
    const fill = (end.bottom - page.top) / page.height
    const neighbours = shown.filter(block => getStart(block).left === end.left)
    if (fill < FULL_PAGE && shrinkUntil([...neighbours, slide], () => !startsPage(slide) && !isSplit(slide))) return

    // Each step has its own notes, so a break between two separates nothing.
    const minFill = slide.querySelector('.notes-step') ? FULL_PAGE : SHORT_PAGE
    if (fill >= minFill && shrinkUntil([slide], () => !isSplit(slide))) return

    slide.style.breakInside = 'auto'
    shrinkUntil([slide], () => !startsPage(slide))
  }

  // A picture's size doesn't depend on its slide, which is slow to lay out.
  const columns = document.body.appendChild(document.createElement('style'))
  columns.textContent = `
    .notes-pages { width: ${width}mm; height: ${height}mm; columns: ${width}mm; column-fill: auto }
    .notes-picture > * { display: none !important }`
  for (const slide of slides) slide.style.display = 'none'

  for (const slide of slides) {
    slide.style.display = ''
    if (startsPage(slide)) place(slide)
    if (startsPage(slide)) {
      // Columns ignore this. It keeps a rounding difference in print from shifting every later page.
      slide.style.breakBefore = 'page'
      for (const block of shown) block.style.display = 'none'
      shown = []
    }
    shown.push(slide)
  }

  columns.remove()
  for (const block of [title!, ...slides]) block.style.display = ''
}

/** Shrinks the pictures of a page that would be partly blank, until the next slide fits there with its notes. */
export async function fillNotesPages(page: Page, area: TextArea): Promise<void> {
  await page.evaluate(shrinkPictures, area)
}
