import type { FunctionalComponent } from 'vue'
import type { IllustrationFrame, IllustrationPart } from './frame-parts.ts'
import { h } from 'vue'
import { renderShape } from '../draw/shapes-to-svg.ts'
import { height, width } from './frame-parts.ts'

function renderPart({ shapes, choice }: IllustrationPart): string {
  const area = choice
    ? `<rect class="choice-area" x="${choice.x}" y="${choice.y}" width="${choice.width}" height="${choice.height}" rx="10" fill="none" pointer-events="all"/>`
    : ''
  return area + shapes.flat().map(renderShape).join('')
}

/** Returns the class and style that animate a new part. */
function getEnterAnimation({ comes, turn = 0 }: IllustrationPart): {
  class: string
  style: Record<string, string | number>
} {
  return {
    class: typeof comes === 'string' ? `comes drawn-${comes}` : 'comes',
    style: { '--turn': turn, ...(typeof comes === 'object' && { '--from': comes.from }) },
  }
}

/** Renders one step of an illustration. If `before` is given, new parts are animated. */
export const IllustrationSvg: FunctionalComponent<{ frame: IllustrationFrame; before?: IllustrationFrame }> = ({
  frame,
  before,
}) => {
  const previousIds = new Set(before?.parts.map(({ id }) => id))
  return h(
    'svg',
    {
      'class': 'picture-step',
      'viewBox': `0 0 ${width} ${frame.caption ? height.picture : height.alone}`,
      'role': 'img',
      'aria-label': frame.altText ?? frame.caption,
    },
    frame.parts.map(part => {
      const { id, at = [0, 0], opacity, turns, scale, typed } = part
      const animation = before && !previousIds.has(id) ? getEnterAnimation(part) : undefined
      const transform = [
        `translate(${at[0]}px, ${at[1]}px)`,
        turns && `rotate(${turns}deg)`,
        scale && `scale(${scale})`,
      ]
        .filter(Boolean)
        .join(' ')
      return h('g', {
        'key': id,
        'class': [animation?.class, { typed, turned: turns }],
        'style': { transform, opacity, ...animation?.style },
        'data-choice': part.choice && id,
        'innerHTML': renderPart(part),
      })
    }),
  )
}
IllustrationSvg.props = ['frame', 'before']
