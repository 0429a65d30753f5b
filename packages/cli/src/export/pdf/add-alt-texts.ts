import type { Page } from 'playwright-core'

/** Chromium tags neither KaTeX's HTML, which is `aria-hidden`, nor its MathML, which isn't painted. */
function labelFormulas(): void {
  for (const source of document.querySelectorAll('math annotation')) {
    const formula = source.closest('.katex') ?? source.closest('math')!
    formula.setAttribute('role', 'img')
    // The compiler moves the punctuation after a formula into it.
    formula.setAttribute('aria-label', source.textContent.replace(/\\text\{(\p{P}+)\}$/u, '$1'))
    formula.querySelector('.katex-html')?.removeAttribute('aria-hidden')
  }
}

function labelUntitledDiagrams(): void {
  let heading = document.title
  for (const element of document.querySelectorAll('h1, h2, h3, svg[role="img"], svg[role="figure"]')) {
    if (element instanceof HTMLElement) {
      const copy = element.cloneNode(true) as HTMLElement
      copy.querySelectorAll('.katex-mathml, annotation, rt, rp').forEach(hidden => hidden.remove())
      heading = copy.textContent
    } else if (!element.ariaLabel && !element.querySelector(':scope > title')?.textContent) {
      element.ariaLabel = heading
    }
  }
}

/** Gives a formula its TeX as alternative text in the PDF, and a diagram without a title the heading above it. */
export async function addAltTexts(page: Page): Promise<void> {
  await page.evaluate(labelFormulas)
  await page.evaluate(labelUntitledDiagrams)
}
