/** Icons for things that aren't Kubernetes components. */
import type { Shape } from '#kubernetes/drawing'
import type { Point } from './component-shapes.ts'
import { createPath, round } from '#kubernetes/drawing'

const GRID_SIZE = 24
const RE_COORDINATES = /(-?[\d.]+),(-?[\d.]+)/g

function traceCircle(x: number, y: number, r: number): string {
  const reach = round((4 * r) / 3)
  const upper = `C${x - r},${y - reach} ${x + r},${y - reach} ${x + r},${y}`
  return `M${x - r},${y}${upper}C${x + r},${y + reach} ${x - r},${y + reach} ${x - r},${y}`
}

function traceSpoke(index: number): string {
  const angle = (2 * Math.PI * index) / 7
  return `M${[2, 11.5].map(r => `${round(12 + r * Math.sin(angle))},${round(12 - r * Math.cos(angle))}`).join(' ')}`
}

/** Paths of absolute `x,y` pairs on a square grid. */
const ICONS = {
  balancer: 'M12,2 12,9 5,14 5,22M12,9 19,14 19,22M2,19 5,22 8,19M16,19 19,22 22,19',
  bin: 'M3,6 21,6M8,6 9,2 15,2 16,6M5,6 6,22 18,22 19,6M10,11 10,17M14,11 14,17',
  checklist: 'M2,5 4.5,7.5 8,3M13,5 22,5M2,13 4.5,15.5 8,11M13,13 22,13M3,18.5 7,22.5M7,18.5 3,22.5M13,20.5 22,20.5',
  chip: 'M5,5 19,5 19,19 5,19zM10,10 14,10 14,14 10,14zM9,1 9,5M15,1 15,5M9,19 9,23M15,19 15,23M1,9 5,9M1,15 5,15M19,9 23,9M19,15 23,15',
  directory: 'M5,2 21,2 21,22 5,22zM2,7 7,7M2,17 7,17M11,9 17,9M11,14 17,14',
  disk: 'M2,13 6,4 18,4 22,13 22,20 2,20zM2,13 22,13M6,16.5 10,16.5',
  helm:
    traceCircle(12, 12, 8) +
    traceCircle(12, 12, 1.5) +
    Array.from({ length: 7 }, (_, index) => traceSpoke(index)).join(''),
  lifter: `M2,1 22,1M4,1 5,7 12,11 19,7 20,1M12,9 12,16M4,23 7,23 8,18 12,16 16,18 17,23 20,23${traceCircle(12, 5.5, 1.8)}${traceCircle(12, 5.5, 0.6)}`,
  plug: 'M0,12 4,12M12,5 12,19Q4,19 4,12Q4,5 12,5M12,9 17,9M12,15 17,15M23,3 23,21',
  plus: `${traceCircle(12, 12, 10)}M12,7 12,17M7,12 17,12`,
  search: `${traceCircle(10, 10, 7.5)}M16,16 22,22`,
  servers: 'M2,3 22,3 22,21 2,21zM2,12 22,12M16,7.5 18,7.5M16,16.5 18,16.5',
  stopwatch: `${traceCircle(12, 14, 8.5)}M9,1.5 15,1.5M12,14 15.5,10.5`,
}

export type IconName = keyof typeof ICONS

/** Draws an icon, centred on a point. */
export function drawIcon(name: IconName, [centreX, centreY]: Point, size: number, stroke: string): Shape {
  const place = (value: string, centre: number) => round(centre + (Number(value) / GRID_SIZE - 0.5) * size)
  const pathData = ICONS[name].replace(RE_COORDINATES, (_, x, y) => `${place(x, centreX)} ${place(y, centreY)}`)

  return createPath(pathData, { stroke, width: round(0.7 + size / 18) })
}
