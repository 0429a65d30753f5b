import type { ImportTarget } from '#formats/documents'
import type { Appearance, Visibility } from './compute-appearance.ts'
import type { Style } from './create-cascade.ts'
import type { Page } from './load-page.ts'
import type { StyleRule } from './read-stylesheets.ts'
import { UNKNOWN_MARK } from '#formats/web-page'
import { applyTextStyles } from './apply-text-styles.ts'
import { computeAppearance, judgeText, ROOT_APPEARANCE } from './compute-appearance.ts'
import { createCascade } from './create-cascade.ts'
import { findCoveredNodes, listCoveringRules, mayBeCropped } from './find-overlaps.ts'
import { readStylesheets } from './read-stylesheets.ts'

interface Judgement {
  verdicts: Map<ChildNode, Visibility>
  /** Of the elements that have one and aren't hidden. */
  styles: Map<Element, Style>
}

/** Their content is never text on the page. */
const UNRENDERED = new Set(
  'script style template title desc link meta base datalist noembed noframes rp input select textarea'.split(' '),
)
export const EMBEDS: string[] = ['iframe', 'video', 'audio', 'object', 'embed', 'canvas']
const MEDIA = new Set(['img', 'svg', ...EMBEDS])

function createHidingRule(selectors: string[], isImportant: boolean): StyleRule {
  return { selectors, declarations: [{ name: 'display', value: 'none', isImportant }], isLayered: true }
}

const HIDDEN_ATTRIBUTES = createHidingRule(['[hidden]', 'dialog:not([open])', '[popover]'], true)
/** A page that Word or Google Docs saved has the document's comments and hidden text. */
const DOCUMENT_COMMENTS = createHidingRule(
  [
    'div[style*="mso-element:comment"]',
    'a.msocomanchor',
    'span[style*="mso-hide:all"]',
    'a[id^="cmnt_ref"]',
    'div:has(> p > a[href^="#cmnt_ref"])',
  ],
  true,
)
/** Bootstrap's closed panels, and the speaker notes of reveal.js. */
const CLOSED_PANELS = '.collapse:not(.show, .in, .navbar-collapse), [hidden="until-found"], .reveal aside.notes'
/** Stands in for the stylesheets that weren't read. A class such as `md:block` shows the element again. */
const HIDING_CLASSES = createHidingRule(
  'hidden hide invisible d-none is-hidden sr-only visually-hidden visuallyhidden screen-reader-text'
    .split(' ')
    .map(name => `.${name}:not([class*=":block"], [class*=":flex"], [class*=":inline"], [class*="-block"])`),
  false,
)

function isCollapsed(node: Node, parent: Element): boolean {
  return parent.localName === 'details' && !parent.hasAttribute('open') && node.nodeName !== 'SUMMARY'
}

/** Returns a test for what a click shows, such as an exercise's solution. */
function createPanelTest(document: Document): (element: Element, box: Visibility) => boolean {
  const controls = [...document.querySelectorAll('[aria-expanded="false"][aria-controls]')]
  const controlled = new Set(controls.map(control => control.getAttribute('aria-controls')))
  const closed = new Set(document.querySelectorAll(CLOSED_PANELS))

  return (element, box) =>
    closed.has(element) ||
    (box === 'hidden' && (element.getAttribute('role') === 'tabpanel' || controlled.has(element.id)))
}

/** Lists the nodes that aren't plainly shown. The content of a hidden one isn't listed. */
function judgeNodes(document: Document, rules: StyleRule[], hasAllStyles: boolean): Judgement {
  const defaults = [...(hasAllStyles ? [] : [HIDING_CLASSES]), HIDDEN_ATTRIBUTES, DOCUMENT_COMMENTS]
  const getStyle = createCascade([...defaults, ...rules, ...listCoveringRules(rules)])
  const isPanel = createPanelTest(document)
  const verdicts = new Map<ChildNode, Visibility>()
  const styles = new Map<Element, Style>()

  function judgeElement(element: Element, parent: Appearance): void {
    const appearance = computeAppearance(element, getStyle(element), parent)
    // A page that hides all of itself does so only until it has loaded.
    if (element.matches('html, body')) Object.assign(appearance, { box: 'shown', isInvisible: false })
    if (isPanel(element, appearance.box)) appearance.box = 'unknown'

    if (appearance.box !== 'hidden' && appearance.style.size > 0) styles.set(element, appearance.style)
    if (appearance.box === 'shown' && element.localName === 'img' && mayBeCropped(element, styles))
      appearance.box = 'unknown'

    if (MEDIA.has(element.localName) || appearance.box === 'hidden')
      verdicts.set(element, appearance.isInvisible ? 'hidden' : appearance.box)
    if (appearance.box === 'hidden' || EMBEDS.includes(element.localName)) return

    // An SVG paints its text with `fill`, at a scale of its own.
    if (element.localName === 'svg') Object.assign(appearance, { colour: undefined, box: 'shown' })
    for (const node of element.childNodes)
      judgeNode(node, isCollapsed(node, element) ? { ...appearance, box: 'unknown' } : appearance)
  }

  function judgeNode(node: ChildNode, appearance: Appearance): void {
    if (node.nodeType === node.ELEMENT_NODE && !UNRENDERED.has((node as Element).localName))
      judgeElement(node as Element, appearance)
    if (node.nodeType !== node.TEXT_NODE || !node.textContent!.trim()) return

    const visibility = judgeText(appearance, hasAllStyles)
    if (visibility !== 'shown') verdicts.set(node, visibility)
  }

  judgeElement(document.documentElement, ROOT_APPEARANCE)
  for (const node of findCoveredNodes(styles, MEDIA)) {
    if (verdicts.get(node) !== 'hidden') verdicts.set(node, 'unknown')
  }
  return { verdicts, styles }
}

function removeUnrendered(parent: Element): void {
  for (const node of [...parent.childNodes]) {
    const isElement = node.nodeType === node.ELEMENT_NODE
    const element = node as Element
    const isKept = isElement
      ? !UNRENDERED.has(element.localName) || element.matches('svg style, :is(li, li > p) > input[type="checkbox"]')
      : node.nodeType === node.TEXT_NODE

    if (!isKept) node.remove()
    else if (isElement) removeUnrendered(element)
  }
}

/** Removes from the body what the page doesn't show, and puts `UNKNOWN_MARK` on what it may not show. */
export function removeHiddenContent(page: Page, target: ImportTarget): void {
  const { document } = page
  const { rules, isComplete } = readStylesheets(page)
  if (!isComplete) target.reportOmission("stylesheets that are remote or missing: check for text that they'd hide")

  const { verdicts, styles } = judgeNodes(document, rules, isComplete)
  for (const [node, visibility] of verdicts) {
    if (visibility === 'hidden') {
      if (node.textContent?.trim()) target.reportOmission("text that the page doesn't show")
      node.remove()
    } else if (visibility === 'unknown' && node.nodeType === node.TEXT_NODE) {
      // An SVG has no place for a mark but itself.
      const svg = node.parentElement?.closest('svg')
      if (svg) svg.setAttribute('aria-label', UNKNOWN_MARK)
      else node.textContent = node.textContent!.replace(/\S/, `${UNKNOWN_MARK}$&`)
    } else if (visibility === 'unknown') {
      const image = node as Element
      const label = image.localName === 'svg' ? 'aria-label' : 'alt'
      image.setAttribute(label, UNKNOWN_MARK + (image.getAttribute(label) ?? ''))
    }
  }

  if (document.querySelector('select, textarea')) target.reportOmission('the choices and text in form fields')
  removeUnrendered(document.body)
  applyTextStyles(styles)
}
