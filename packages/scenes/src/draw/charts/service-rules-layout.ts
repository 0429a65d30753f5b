/** Lays out three nodes, the first in close-up, and the API server beside them or, on a phone, above them. */
import type { Point } from '#base/geometry'
import type { Box } from '../shapes.ts'
import { createBox } from './chart-builder.ts'

export interface RulesNodeLayout {
  box: Box
  proxy: Box
  port: Box
  wheel: Point
  radius: number
  pod: Point
}

export interface RulesLayout {
  server: Box
  controller: Box
  /** From the API server to the first node's kube-proxy. */
  watch: [Point, Point]
  watchLabel: Point
  nodes: RulesNodeLayout[]
}

export const POD_RADIUS = 32

const PORT = { w: 78, h: 32 }

function layOutNode(box: Box, index: number): RulesNodeLayout {
  const isCloseUp = index === 0
  const centre = box.x + box.w / 2
  const podY = box.y + box.h - POD_RADIUS - 5
  const wheel: Point = isCloseUp ? [centre, box.y + 168] : [box.x + 73, podY]

  return {
    box,
    proxy: createBox(centre - 80, box.y, 160, isCloseUp ? 40 : 32),
    port: createBox(box.x - PORT.w / 2, wheel[1] - PORT.h / 2, PORT.w, PORT.h),
    wheel,
    radius: isCloseUp ? 66 : 22,
    pod: [isCloseUp ? wheel[0] : box.x + box.w - POD_RADIUS - 4, podY],
  }
}

export function layOutRules(isPortrait: boolean): RulesLayout {
  if (isPortrait) {
    return {
      server: createBox(1, 1, 236, 146),
      controller: createBox(270, 28, 158, 96),
      watch: [
        [214, 150],
        [214, 183],
      ],
      watchLabel: [262, 170],
      nodes: [createBox(146, 184, 216, 330), createBox(41, 562, 170, 108), createBox(257, 562, 170, 108)].map(
        layOutNode,
      ),
    }
  }

  return {
    server: createBox(440, 1, 236, 146),
    controller: createBox(709, 36, 158, 96),
    watch: [
      [436, 32],
      [340, 32],
    ],
    watchLabel: [406, 19],
    nodes: [createBox(142, 4, 228, 332), createBox(420, 212, 194, 124), createBox(671, 212, 194, 124)].map(layOutNode),
  }
}
