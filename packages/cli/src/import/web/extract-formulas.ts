/** Replaces formulas with placeholders, so that cleaning the page can't change them. */
import type { ImportTarget } from '#formats/documents'
import type { Formula } from '#formats/web-page'
import { MathMLToLaTeX } from 'mathml-to-latex'
import { createFormulaMark, UNKNOWN_MARK } from '#formats/web-page'

const RENDERED_FORMULA = '.katex, .mwe-math-element, mjx-container, math, img.latex, d-math, dt-math'
const DISPLAY_FORMULA = '.katex-display *, [display="block"], [display="true"], [block]'
const MATHJAX_OUTPUT = '[class^="MathJax"], [class^="mjx-chtml"]'
const RE_COMMENT = /<!--.*?-->/gs
const VERBATIM = new Set(['pre', 'code', 'kbd', 'samp', 'script', 'style', 'svg'])
/** No alternative passes another opening delimiter, so an unclosed one costs little. */
const RE_TEX =
  /\$\$((?:[^$]|\$(?!\$)){1,5000})\$\$|\\\[((?:[^\\]|\\[^[\]]){1,5000})\\\]|(\\begin\{(equation|align|eqnarray|gather|multline)(\*?)\}[\s\S]{1,5000}?\\end\{\4\5\})|\\\(((?:[^\\]|\\[^()]){1,5000})\\\)|(?<!\\)\$([^$]{1,1000})\$(?!\d)/g

function readTex(element: Element): string | undefined {
  // Distill's elements contain the TeX itself.
  if (element.matches('d-math, dt-math') && element.children.length === 0) return element.textContent

  const math = element.localName === 'math' ? element : element.querySelector('math')
  const source =
    math?.querySelector('annotation[encoding="application/x-tex"]')?.textContent ??
    math?.getAttribute('alttext') ??
    element.getAttribute('alt') ??
    element.querySelector('[data-latex]')?.getAttribute('data-latex')
  if (source || !math) return source ?? undefined

  for (const unseen of math.querySelectorAll('annotation, annotation-xml, mphantom')) unseen.remove()
  try {
    // The converter drops an operator that has a comment beside it.
    return MathMLToLaTeX.convert(math.outerHTML.replace(RE_COMMENT, ''))
  } catch {
    // The MathML is invalid.
    return undefined
  }
}

/** Keeps the attributes, which may hide the formula. */
function replaceElement(element: Element, text: string): void {
  const span = element.ownerDocument.createElement('span')
  for (const { name, value } of element.attributes) span.setAttribute(name, value)
  span.textContent = text
  element.replaceWith(span)
}

/** Reads what KaTeX or MathJax has rendered, and MathML. Their TeX is in hidden elements, so this must run first. */
export function extractRenderedFormulas(document: Document, formulas: Formula[], target: ImportTarget): void {
  function replaceFormula(element: Element, formula: Formula): void {
    // Code can't hold a formula, so it gets the TeX, or a lone symbol itself.
    const text = element.textContent.trim()
    if (element.closest('pre, code')) replaceElement(element, text.length === 1 ? text : formula.tex)
    else replaceElement(element, createFormulaMark(formulas.push(formula) - 1))
  }

  for (const script of document.body.querySelectorAll('script[type^="math/tex"]')) {
    while (script.previousElementSibling?.matches(MATHJAX_OUTPUT)) script.previousElementSibling.remove()
    const tex = script.textContent.replace(/% <!\[CDATA\[|%\]\]>/g, '')
    replaceFormula(script, { tex, isDisplay: script.getAttribute('type')!.includes('display') })
  }

  for (const element of document.body.querySelectorAll(RENDERED_FORMULA)) {
    if (!element.isConnected) continue

    const tex = readTex(element)
    const isDisplay = element.matches(DISPLAY_FORMULA) || Boolean(element.querySelector('math[display="block"]'))
    if (tex) replaceFormula(element, { tex, isDisplay })
    else target.reportOmission('formulas that have neither TeX nor MathML')
  }
}

/** Which delimiters the page's own scripts would render. Without such a script, the page shows them as text. */
export function findTexDelimiters(document: Document): 'none' | 'standard' | 'dollars' {
  const scripts = Array.from(document.querySelectorAll('script, link'), ({ outerHTML }) => outerHTML).join('')
  if (!/mathjax|katex/i.test(scripts)) return 'none'
  return /(?:\[|left["']?:)\s*["']\$["']/.test(scripts) ? 'dollars' : 'standard'
}

/** `hasDollars`: false if `$…$` may be prices, so that it needs some TeX inside. */
export function extractTypedFormulas(parent: Element, formulas: Formula[], hasDollars: boolean): void {
  function replaceFormula(source: string, ...groups: (string | undefined)[]): string {
    const [dollars, brackets, environment, , , parentheses, inline] = groups
    if (inline && !hasDollars && !/^(?=.*[\\^_])\S(?:.*\S)?$/s.test(inline)) return source

    const display = dollars ?? brackets ?? environment
    const tex = (display ?? parentheses ?? inline!).replaceAll(UNKNOWN_MARK, '')
    const mark = createFormulaMark(formulas.push({ tex, isDisplay: Boolean(display) }) - 1)
    return source.includes(UNKNOWN_MARK) ? UNKNOWN_MARK + mark : mark
  }

  for (const node of parent.childNodes) {
    if (node.nodeType === node.TEXT_NODE) node.textContent = node.textContent!.replace(RE_TEX, replaceFormula)
    else if (!VERBATIM.has((node as Element).localName)) extractTypedFormulas(node as Element, formulas, hasDollars)
  }
}
