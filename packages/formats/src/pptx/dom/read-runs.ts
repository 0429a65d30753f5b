import type { LinkTarget, TextRun } from '../types.ts'
import { getBackground, getFill, getScale, isVisible, parsePixels, toHexColor } from './measure.ts'

/** Returns the target of an `<a>` element, if it works outside the deck's server. */
export type LinkResolver = (anchor: Element) => LinkTarget | undefined

const TEXT_ELEMENTS =
  'a, abbr, b, br, button, cite, code, del, em, i, ins, kbd, mark, s, samp, small, span, strong, sub, sup, time, u, ' +
  'var, wbr, input[type="checkbox"], p, ul, ol, li, thead, tbody, tfoot, tr, th, td, .actor-symbol, .actor-symbol *'
const MATH_TOKENS = 'mi, mn, mo, mtext'
/** These become a list marker, or are decoration. */
const SKIPPED_ELEMENTS = '.list-marker, .choices button > b, .actor-symbol, input'
/** From this size, Inter's narrow display cut is about a tenth narrower than Arial, so the text is set smaller. */
const DISPLAY_SIZE = 30
const DISPLAY_SCALE = 0.92
const MIN_BOLD_WEIGHT = 550
/** Stands for a formula that becomes an image. */
export const FORMULA_MARK = '\uFFFC'
const LEFT_TO_RIGHT_MARK = '\u200E'
/** The combining character for each accent that KaTeX writes. */
const ACCENTS: Record<string, string> = { 'ˉ': '\u0304', '^': '\u0302', '~': '\u0303', '˙': '\u0307' }
const RE_SPACED_OPERATOR = /^[=<>≤≥≠≈+−×⋅→∈]$/

/** Returns the combining character if the element is an accent on one letter, such as `\bar{x}`. */
function getAccent(element: Element | null): string | undefined {
  return element?.matches('mover[accent] > mi + mo') ? ACCENTS[element.textContent] : undefined
}

/** Whether a formula needs nothing but italics, accents, superscripts and subscripts, such as `E = mc^2`. */
function isSimpleFormula(formula: Element): boolean {
  const nodes = [...formula.querySelectorAll('semantics *:not(annotation)')]
  return (
    nodes.length > 0 &&
    formula.closest('.katex-display') === null &&
    nodes.every(
      node =>
        (node.matches(`${MATH_TOKENS}, mrow, msup, msub`) || getAccent(node.lastElementChild)) &&
        !node.matches(':is(msup, msub) :is(msup, msub)') &&
        (node.getAttribute('mathvariant') ?? 'normal') === 'normal',
    )
  )
}

/** Lists the outermost elements among and inside the nodes that PowerPoint text can't express. */
export function listNonTextElements(nodes: readonly Node[]): Element[] {
  return nodes.flatMap(node => {
    if (!(node instanceof Element)) return []
    if (node.matches('.katex')) return isSimpleFormula(node) ? [] : [node]
    return node.matches(TEXT_ELEMENTS) ? listNonTextElements([...node.childNodes]) : [node]
  })
}

/** Returns the colour behind marked text or a marked line of code. */
function readHighlight(element: Element): string | undefined {
  const [mark, line] = [
    element.closest('mark'),
    element.closest('.slidev-code-highlighted, .line.added, .line.removed'),
  ]
  if (!line) return mark ? getFill(mark) : undefined
  const band = getComputedStyle(line, '::after')
  return band.content === 'none' ? undefined : toHexColor(band.backgroundColor, getBackground(line))
}

/** PowerPoint can't isolate the direction of a run, so `print()` in Arabic text would appear as `()print`. */
function keepLeftToRight(runs: TextRun[], parent: Element): TextRun[] {
  const [first] = runs
  if (!first || getComputedStyle(parent).direction !== 'rtl') return runs
  const mark = { ...first, text: LEFT_TO_RIGHT_MARK }
  return [mark, ...runs, mark]
}

/** Creates a run in an element's style. */
export function createRun(text: string, element: Element, resolveLink: LinkResolver): TextRun {
  const style = getComputedStyle(element)
  const script = element.closest('sup, sub')
  const anchor = element.closest('a')
  const link = anchor ? resolveLink(anchor) : undefined
  // PowerPoint shrinks superscripts and subscripts itself.
  const size = parsePixels(getComputedStyle(script?.parentElement ?? element).fontSize) * getScale(element)
  return {
    text,
    size: size >= DISPLAY_SIZE ? size * DISPLAY_SCALE : size,
    color: toHexColor(style.color),
    isBold: Number(style.fontWeight) >= MIN_BOLD_WEIGHT,
    isItalic: style.fontStyle !== 'normal',
    isUnderlined: link !== undefined || element.closest('u, ins') !== null,
    isStruck: element.closest('del, s') !== null,
    isCode: element.closest('code, pre, kbd, samp') !== null,
    isDisplay: style.fontFamily.includes('Newsreader'),
    script: script ? (script.matches('sup') ? 'super' : 'sub') : undefined,
    highlight: readHighlight(element),
    letterSpacing: parsePixels(style.letterSpacing),
    link,
    field: (['author', 'date'] as const).find(field => element.closest(`.cover-imprint .${field}`)),
    background: link ? getBackground(element) : undefined,
  }
}

function readFormula(formula: Element, base: TextRun): TextRun[] {
  return [...formula.querySelectorAll(MATH_TOKENS)].flatMap((token): TextRun[] => {
    if (token.parentElement?.closest(MATH_TOKENS) || getAccent(token)) return []
    // Invisible operators, such as function application, have no glyph.
    const text = token.textContent.replaceAll(/[\u2061-\u2064]/g, '')
    // KaTeX puts a function's name and its invisible operator side by side, so a script may be two elements.
    const scriptParent = token.closest(':is(msup, msub) > :not(:first-child)')?.parentElement
    const script = scriptParent ? (scriptParent.matches('msup') ? 'super' : 'sub') : undefined
    const isSpaced =
      !script && token.previousElementSibling?.matches(':not(mo), [stretchy]') && RE_SPACED_OPERATOR.test(text)
    const next = token.nextElementSibling
    const hasArgument = next?.textContent === '\u2061' && next.nextElementSibling !== null
    const suffix = hasArgument || (!script && token.matches('mo') && text === ',') ? '\u2009' : ''
    const isItalic = token.matches('mi:not([mathvariant])') && [...text].length === 1
    return [
      {
        ...base,
        text: isSpaced ? ` ${text} ` : text + (getAccent(next) ?? '') + suffix,
        isItalic,
        script,
      },
    ]
  })
}

function readNode(node: Node, resolveLink: LinkResolver): TextRun[] {
  const parent = node.parentElement
  if (!parent) return []
  if (node instanceof Text) {
    const text = node.data.replaceAll('\u2060', '')
    return [createRun(parent.closest('pre') ? text : text.replaceAll(/[ \t\r\n]+/g, ' '), parent, resolveLink)]
  }
  if (!(node instanceof Element) || node.matches(SKIPPED_ELEMENTS)) return []
  if (node.matches('br')) return [createRun('\n', parent, resolveLink)]
  if (!isVisible(node)) return []
  if (node.matches('.katex') && !isSimpleFormula(node)) return [createRun(FORMULA_MARK, parent, resolveLink)]
  if (node.matches('.katex')) return keepLeftToRight(readFormula(node, createRun('', parent, resolveLink)), parent)
  const runs = [...node.childNodes].flatMap(child => readNode(child, resolveLink))
  if (node.matches(':not(pre) > code')) return keepLeftToRight(runs, parent)
  // The layout separates these from their neighbours.
  if (node.matches('.cover-imprint > :not(:last-child)'))
    return [...runs, createRun(getComputedStyle(parent).flexDirection === 'column' ? '\n' : '  ', parent, resolveLink)]
  const isBlock = !node.closest('pre') && /^(?:block|flex|grid)$/.test(getComputedStyle(node).display)
  if (!isBlock || !node.nextSibling) return runs
  return [...runs, createRun(getComputedStyle(parent).display.includes('flex') ? ' ' : '\n', parent, resolveLink)]
}

/** Reads inline content, and collapses white space as the browser does. */
export function readRuns(nodes: Node[], resolveLink: LinkResolver): TextRun[] {
  const runs: TextRun[] = []
  for (const run of nodes.flatMap(node => readNode(node, resolveLink))) {
    const text = !run.isCode && /[ \n]$/.test(runs.at(-1)?.text ?? ' ') ? run.text.replace(/^ /, '') : run.text
    if (text) runs.push({ ...run, text })
  }
  while (runs.length > 0 && /^[ \n]+$/.test(runs.at(-1)!.text)) runs.pop()
  const last = runs.at(-1)
  if (last && !last.isCode) last.text = last.text.replace(/ $/, '')
  return runs
}
