import type { FunctionalComponent, VNode } from 'vue'
import type { Language } from '#kubernetes/drawing'
import type { StrandView, StrandViewName } from './views.ts'
import { h } from 'vue'
import { renderShape, round } from '#kubernetes/drawing'
import { getStrandLabels } from './labels.ts'
import { STRAND_VIEWS } from './views.ts'

/** A grid of small clusters that extends past the slide's edge. The first one is highlighted. */
const far = { left: 56, top: 34, scale: 0.29, across: 284, down: 168 }

function renderGrid(markup: string, [columns, rows]: [number, number]): VNode[] {
  const { left, top, scale, across, down } = far
  return Array.from({ length: columns * rows }, (_, at) => {
    const [x, y] = [left + (at % columns) * across, top + Math.floor(at / columns) * down]
    return h('g', {
      transform: `translate(${x - left * scale} ${y - top * scale}) scale(${scale})`,
      style: { opacity: at ? 0.35 : undefined },
      innerHTML: markup,
    })
  })
}

/** Returns a transform that scales the drawing and moves one of its points to a position on the slide. */
function getCameraTransform(
  [x, y]: readonly [number, number],
  [left, top]: readonly [number, number],
  scale: number,
): string {
  return `translate(${round(left - x * scale)}px, ${round(top - y * scale)}px) scale(${scale})`
}

/**
 * The cluster overview or a close-up of it, as a full-slide SVG. It is decorative: the slide's text carries the
 * meaning.
 */
export const StrandPicture: FunctionalComponent<{ view: StrandViewName; language: Language }> = ({
  view,
  language,
}) => {
  const { shapes, typed, near, rows }: StrandView = STRAND_VIEWS[view](getStrandLabels(language))
  const markup =
    shapes.map(renderShape).join('') +
    (typed ? `<g style="font-family:var(--font-mono)">${typed.map(renderShape).join('')}</g>` : '')
  // The zoom animation starts from the whole cluster, as on the cover.
  const whole = rows ? getCameraTransform([far.left, far.top], [far.left, far.top], 1 / far.scale) : 'none'
  return h(
    'svg',
    { 'class': 'strand', 'data-view': view, 'viewBox': '0 0 980 552', 'aria-hidden': 'true' },
    h(
      'g',
      {
        class: 'strand-camera',
        style: { 'transform': near && getCameraTransform(near.point, near.at, near.scale), '--whole': whole },
        ...(!rows && { innerHTML: markup }),
      },
      rows && renderGrid(markup, rows),
    ),
  )
}
StrandPicture.props = ['view', 'language']
