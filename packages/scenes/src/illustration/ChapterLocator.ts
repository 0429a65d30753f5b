import type { FunctionalComponent } from 'vue'
import type { ActorName } from '#diagrams/symbols'
import { h } from 'vue'
import { renderShape } from '../draw/shapes-to-svg.ts'
import { createRect, createSymbol } from '../draw/shapes.ts'

const NODE_ROW = 48
const HEIGHT = 19

/** The layout of the talk's first diagram, in px. */
const PLACES: Record<ActorName, [x: number, y: number, width: number]> = {
  'kube-controller-manager': [32, 0, 38],
  'kube-scheduler': [74, 0, 38],
  'cloud-controller-manager': [116, 0, 38],
  'kubectl': [0, 23, 26],
  'kube-apiserver': [32, 23, 88],
  'etcd': [124, 23, 30],
  'kube-proxy': [32, NODE_ROW, 38],
  'kubelet': [74, NODE_ROW, 38],
  'container-runtime': [116, NODE_ROW, 38],
}

/** A miniature map on a chapter's band, with the chapter's component filled. One chapter covers the whole node. */
export const ChapterLocator: FunctionalComponent<{ actor: ActorName }> = ({ actor }) => {
  const shapes = Object.entries(PLACES).flatMap(([name, [x, y, width]]) => {
    const isHere = name === actor || (y === NODE_ROW && PLACES[actor][1] === NODE_ROW)
    return [
      createRect(x, y, width, HEIGHT, { r: 4, fill: 'var(--on-band)', opacity: isHere ? 1 : 0.2 }),
      createSymbol(name as ActorName, x + width / 2 - 7, y + 2.5, 14, isHere ? 'var(--band)' : 'var(--on-band)'),
    ]
  })
  return h('svg', {
    'class': 'chapter-locator',
    'viewBox': `0 0 154 ${NODE_ROW + HEIGHT}`,
    'aria-hidden': 'true',
    'innerHTML': shapes.map(renderShape).join(''),
  })
}
ChapterLocator.props = ['actor']
