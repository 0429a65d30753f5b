/** Turns styles that change what text means into elements. Google Docs, for one, writes 10³ as two styled spans. */
import type { Style } from './create-cascade.ts'
import { toPixels } from './compute-appearance.ts'

const FORMATS: [tag: string, property: string, value: RegExp][] = [
  ['sup', 'vertical-align', /^super$/],
  ['sub', 'vertical-align', /^sub$/],
  ['del', 'text-decoration', /line-through/],
  ['del', 'text-decoration-line', /line-through/],
  ['strong', 'font-weight', /^(?:bold|[6-9]00)/],
  ['em', 'font-style', /^italic$/],
]
/** In px. */
const MIN_GAP = 4
const ENCLOSING = 'pre, code, svg, sup, sub, strong, b, em, i'

export function applyTextStyles(styles: Map<Element, Style>): void {
  for (const [span, style] of styles) {
    if (span.localName !== 'span' || span.closest(ENCLOSING) || !span.textContent.trim()) continue

    for (const [tag, property, value] of FORMATS) {
      const isHeadingFont = property.startsWith('font') && span.closest('h1, h2, h3, h4, h5, h6')
      if (isHeadingFont || !value.test(style.get(property) ?? '')) continue

      const format = span.ownerDocument.createElement(tag)
      for (const child of [...span.childNodes]) format.append(child)
      span.append(format)
    }

    // Without its gap, a section's number would run into its title.
    const isApart = style.get('display') === 'block' || style.get('position') === 'absolute'
    if (isApart || style.get('float') === 'right') span.before(' ')
    if (isApart || toPixels(style.get('margin-right')) >= MIN_GAP) span.after(' ')
  }
}
