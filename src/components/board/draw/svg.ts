import type { Shape } from './shapes.ts'
import { symbols } from '../../symbols/symbols.ts'

type Values = Record<string, string | number | undefined | false>

/** Names and texts come from articles and from people who type: none of them is markup. */
export function escape(text: string): string {
  return text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('"', '&quot;')
}

/**
 * Looks are attributes too:
 * what looks alike, the browser styles once, which it doesn't where each has a style of its own.
 */
function element(name: string, attributes: Values, text = ''): string {
  const told = Object.entries(attributes).filter(([, value]) => value !== undefined && value !== false)
  return `<${name}`
    + `${told.map(([name, value]) => ` ${name}="${escape(String(value))}"`).join('')}>${escape(text)}</${name}>`
}

/** A mark as SVG. */
export function draw(shape: Shape): string {
  const { opacity } = shape
  switch (shape.is) {
    case 'box': {
      const { x, y, w, h: height, r: rx, fill = 'none', stroke, width, dash } = shape
      return element('rect', {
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
      const { d, fill = 'none', stroke, width, dash, cap = 'round' } = shape
      return element('path', {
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
      const { x, y, text, size, weight, fill, anchor, struck } = shape
      return element(
        'text',
        {
          x,
          y,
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
      // A browser's work on a picture grows with its elements: a symbol is one or two.
      return (
        element('path', {
          'd': strokes.join(''),
          transform,
          'fill': 'none',
          'stroke': fill,
          'stroke-width': 2,
          'stroke-linecap': 'round',
          'stroke-linejoin': 'round',
          opacity,
        }) + (solids.length ? element('path', { d: solids.join(''), transform, fill, opacity }) : '')
      )
    }
  }
}
