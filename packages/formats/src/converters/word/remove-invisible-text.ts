/** Removes text in the colour of its background. On a worksheet, white text is often the answer. */
import type { Element } from '@xmldom/xmldom'
import type { Styles } from './styles.ts'
import { BLACK, isInvisibleOn, WHITE } from '../colours.ts'
import { GAP } from '../office/spans-to-markdown.ts'
import { findChild, getAttribute, getChildren, getName, listContent, readValue, removeElement } from '../office/xml.ts'
import { readCellShading, readDrawingBackground, readHighlight, readShading } from './backgrounds.ts'
import { findProperty } from './styles.ts'

const TEXT = ['w:t', 'm:t', 'w:sym']
const MATH_GAP = '□'

const listTexts = (run: Element) => getChildren(run).filter(child => TEXT.includes(getName(child)))

/** A symbol has no text content, so it counts as one character. */
function readText(run: Element): string {
  return listTexts(run)
    .map(text => (getName(text) === 'w:sym' ? '?' : text.textContent))
    .join('')
}

function listRuns(parent: Element): Element[] {
  return listContent(parent, ['w:r', 'm:r']).flatMap(run => {
    const ruby = findChild(run, 'w:ruby')
    return ruby ? [run, ...listRuns(ruby)] : [run]
  })
}

/** Replaces a run's text with plain text. Images and field delimiters don't take its colour, so they stay. */
function replaceText(run: Element, text: string): void {
  const name = getName(run) === 'm:r' ? 'm:t' : 'w:t'
  const replacement = run.ownerDocument.createElementNS(run.namespaceURI, name)
  replacement.textContent = text
  getChildren(run)
    .filter(child => [...TEXT, 'w:rPr'].includes(getName(child)))
    .forEach(removeElement)
  run.appendChild(replacement)
}

/** Leaves one gap for consecutive invisible runs, as on the page, unless the paragraph has no other text. */
function replaceWithGaps(runs: Element[], invisible: Set<Element>): void {
  const hasVisibleText = invisible.size < runs.length
  for (const [index, run] of runs.entries()) {
    if (!invisible.has(run)) continue
    const text = readText(run)
    const [previous = run, next = run] = [runs[index - 1], runs[index + 1]]
    const isFirst = index === 0 || !invisible.has(previous)
    const isLast = next === run || !invisible.has(next)
    const gap = getName(run) === 'm:r' ? MATH_GAP : GAP
    const start = isFirst ? (/^\s/.test(text) ? ' ' : '') + gap : ''
    replaceText(run, hasVisibleText ? start + (isLast && /\s$/.test(text) ? ' ' : '') : '')
  }
}

/** Edits a document part in place, and calls `report` with each paragraph that had invisible text. */
export function removeInvisibleText(root: Element, styles: Styles, report: (paragraph: Element) => void): void {
  const cellShading = new Map<Element, string | undefined>()

  function isInvisible(run: Element, paragraphStyles: Element[], background: string): boolean {
    const direct = findChild(run, 'w:rPr') ?? findChild(run, 'w:ins', 'w:rPr')
    const chain = [...styles.getChain(readValue(direct, 'w:rStyle') ?? ''), ...paragraphStyles]
    const sources = [direct, ...chain.map(style => findChild(style, 'w:rPr')), styles.defaults]
    if (findProperty(sources, 'textOutline', 'solidFill')) return false
    const colour = readValue(findProperty(sources, 'w:color')) ?? 'auto'
    const highlight = readHighlight(sources)
    // The automatic colour turns white on dark shading, but not on a highlight.
    if (colour === 'auto') return highlight === BLACK
    return isInvisibleOn(colour, highlight ?? readShading(sources) ?? background)
  }

  function checkParagraph(paragraph: Element, below: string): void {
    const chain = styles.getChain(readValue(paragraph, 'w:pPr', 'w:pStyle'))
    const background = readShading([paragraph, ...chain].map(one => findChild(one, 'w:pPr'))) ?? below
    const runs = listRuns(paragraph).filter(run => readText(run).trim() !== '')
    const invisible = new Set(runs.filter(run => isInvisible(run, chain, background)))
    if (invisible.size === 0) return
    report(paragraph)
    replaceWithGaps(runs, invisible)
    // A fraction without text would still draw its bar.
    if (invisible.size === runs.length) listContent(paragraph, ['m:oMath']).forEach(removeElement)
  }

  function visit(element: Element, below: string): void {
    const name = getName(element)
    if (name === 'w:p') checkParagraph(element, below)
    if (name === 'w:tbl') readCellShading(element, styles).forEach(([cell, fill]) => cellShading.set(cell, fill))
    const own = name === 'w:drawing' || name === 'w:pict' ? readDrawingBackground(element) : cellShading.get(element)
    if (!name.endsWith('Pr')) getChildren(element).forEach(child => visit(child, own ?? below))
  }

  const page = getAttribute(findChild(root, 'w:background'), 'w:color')?.value ?? 'auto'
  visit(root, page === 'auto' ? WHITE : page)
}
