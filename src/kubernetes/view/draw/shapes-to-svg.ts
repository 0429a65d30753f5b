import type { Shape } from './shapes.ts'
import { symbols } from '../../../components/symbols/symbols.ts'

type Attributes = Record<string, string | number | undefined | false>

/** Names and text come from articles and user input, so they must never be parsed as markup. */
export function escapeMarkup(text: string): string {
  return text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('"', '&quot;')
}

/** Uses presentation attributes, since browsers share computed styles between elements only without inline styles. */
function renderElement(name: string, attributes: Attributes, text = ''): string {
  const present = Object.entries(attributes).filter(([, value]) => value !== undefined && value !== false)
  return (
    `<${name}` +
    `${present.map(([name, value]) => ` ${name}="${escapeMarkup(String(value))}"`).join('')}>${escapeMarkup(text)}</${name}>`
  )
}

export function renderShape(shape: Shape): string {
  const { opacity } = shape
  switch (shape.is) {
    case 'box': {
      const { x, y, w, h: height, r: rx, fill = 'none', stroke, width, dash } = shape
      return renderElement('rect', {
        x,
        y,
        'width': w,
        height,
        rx,
        fill,
        stroke,
        'stroke-width': width,
        'stroke-dasharray': dash,
        opacity,
      })
    }
    case 'path': {
      const { d, fill = 'none', stroke, width, dash, cap = 'round', flows } = shape
      return renderElement('path', {
        'class': flows && 'view-flow',
        d,
        fill,
        stroke,
        'stroke-width': width,
        'stroke-dasharray': dash,
        'stroke-linecap': cap,
        opacity,
      })
    }
    case 'text': {
      const { x, y, text, size, weight, fill, anchor, struck, mono } = shape
      return renderElement(
        'text',
        {
          x,
          y,
          'font-family': mono && 'var(--font-mono, monospace)',
          'font-size': size,
          'font-weight': weight,
          fill,
          'text-anchor': anchor,
          'text-decoration': struck && 'line-through',
          opacity,
        },
        text,
      )
    }
    case 'symbol': {
      const { name, x, y, size, fill } = shape
      const { strokes, solids = [] } = symbols[name]
      const transform = `translate(${x} ${y}) scale(${size / 24})`
      // Rendering cost grows with the element count, so a symbol is at most two paths.
      return (
        renderElement('path', {
          'd': strokes.join(''),
          transform,
          'fill': 'none',
          'stroke': fill,
          'stroke-width': 2,
          'stroke-linecap': 'round',
          'stroke-linejoin': 'round',
          opacity,
        }) + (solids.length ? renderElement('path', { d: solids.join(''), transform, fill, opacity }) : '')
      )
    }
  }
}
