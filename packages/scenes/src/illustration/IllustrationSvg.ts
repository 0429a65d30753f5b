import type { FunctionalComponent, VNode } from 'vue'
import type { IllustrationFrame, IllustrationOverlay, IllustrationPart } from './frame-parts.ts'
import { h } from 'vue'
import { escapeMarkup, renderShape } from '../draw/shapes-to-svg.ts'
import { height, width } from './frame-parts.ts'

interface PartAnimation {
  class: string
  style: Record<string, string | number>
}

/** Inline, because the reading view has no stylesheet for illustrations. */
const CENTRED_ORIGIN = { transformBox: 'fill-box', transformOrigin: 'center' }

function renderPart({ shapes, choice, href }: IllustrationPart): string {
  const area = choice
    ? `<rect class="choice-area" x="${choice.x}" y="${choice.y}" width="${choice.width}" height="${choice.height}" rx="10" fill="none" pointer-events="all"/>`
    : ''
  const marks = area + shapes.flat().map(renderShape).join('')
  return href ? `<a href="${escapeMarkup(href)}" target="_blank" rel="noreferrer">${marks}</a>` : marks
}

function getTransform({ at = [0, 0], turns, scale }: IllustrationPart): string {
  return [`translate(${at[0]}px, ${at[1]}px)`, turns && `rotate(${turns}deg)`, scale && `scale(${scale})`]
    .filter(Boolean)
    .join(' ')
}

/** Returns the class and style that animate a new part. */
function getEnterAnimation(part: IllustrationPart): PartAnimation {
  const { comes, turn = 0 } = part
  return {
    class: typeof comes === 'string' ? `comes drawn-${comes}` : 'comes',
    style: { '--turn': turn, '--from': typeof comes === 'object' ? comes.from : getTransform(part) },
  }
}

function getOverlayAnimation(overlay: IllustrationOverlay): PartAnimation {
  return { class: 'overlay', style: { ...getEnterAnimation(overlay).style, '--until': overlay.until } }
}

function renderGroup(part: IllustrationPart, animation?: PartAnimation): VNode {
  const { id, opacity, turns, typed } = part
  return h('g', {
    'key': id,
    'class': [animation?.class, { typed }],
    'style': {
      transform: getTransform(part),
      opacity,
      ...(turns !== undefined && CENTRED_ORIGIN),
      ...animation?.style,
    },
    'data-choice': part.choice && id,
    'innerHTML': renderPart(part),
  })
}

/** Renders one step of an illustration. If `before` is given, new parts are animated. */
export const IllustrationSvg: FunctionalComponent<{ frame: IllustrationFrame; before?: IllustrationFrame }> = ({
  frame,
  before,
}) => {
  const previousIds = new Set(before?.parts.map(({ id }) => id))
  const isNew = ({ id }: IllustrationPart) => before && !previousIds.has(id)
  const overlays = (before && frame.overlays) ?? []

  return h(
    'svg',
    {
      'class': 'picture-step',
      'viewBox': `0 0 ${width} ${frame.caption ? height.picture : height.alone}`,
      // An image would hide its links from screen readers.
      'role': frame.parts.some(({ href }) => href) ? 'group' : 'img',
      'aria-label': frame.altText ?? frame.caption,
    },
    [
      ...frame.parts.map(part => renderGroup(part, isNew(part) ? getEnterAnimation(part) : undefined)),
      ...overlays.map(overlay => renderGroup(overlay, getOverlayAnimation(overlay))),
    ],
  )
}
IllustrationSvg.props = ['frame', 'before']
