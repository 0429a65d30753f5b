import type { ImportTarget } from '#formats/documents'
import type { Appearance, Visibility } from './compute-appearance.ts'
import type { Page } from './load-page.ts'
import type { StyleRule } from './read-stylesheets.ts'
import { UNKNOWN_MARK } from '#formats/web-page'
import { computeAppearance, judgeText, ROOT_APPEARANCE } from './compute-appearance.ts'
import { createCascade } from './create-cascade.ts'
import { readStylesheets } from './read-stylesheets.ts'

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

/** Lists the nodes that aren't plainly shown. The content of a hidden one isn't listed. */
function judgeNodes(document: Document, rules: StyleRule[], hasAllStyles: boolean): Map<ChildNode, Visibility> {
  const getStyle = createCascade([...(hasAllStyles ? [] : [HIDING_CLASSES]), HIDDEN_ATTRIBUTES, ...rules])
  const verdicts = new Map<ChildNode, Visibility>()

  function judgeElement(element: Element, parent: Appearance): void {
    const appearance = computeAppearance(element, getStyle(element), parent)
    // A page that hides all of itself does so only until it has loaded.
    if (element.matches('html, body')) Object.assign(appearance, { box: 'shown', isInvisible: false })
    if (appearance.box === 'hidden' && element.getAttribute('role') === 'tabpanel') appearance.box = 'unknown'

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
  return verdicts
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

  for (const [node, visibility] of judgeNodes(document, rules, isComplete)) {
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

  removeUnrendered(document.body)
}
