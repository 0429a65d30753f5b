import type { Shape } from '../shapes.ts'
import { createPath, round } from '../shapes.ts'

/** Icons are defined on a square grid of this size, relative to its centre, so that repeated ones compress well. */
const GRID_SIZE = 24
const RE_NUMBER = /[\d.]+/g

const CHIP = 'm-7-7h14v14h-14zm5 5h4v4h-4zm-1-9v4m6-4v4m-6 14v4m6-4v4m-14-14h4m-4 6h4m14-6h4m-4 6h4'
const CUP = 'm-6-10h12v7q0 6-5 7v4h4v2h-10v-2h4v-4q-5-1-5-7z'
const HANDLES = 'm-6-7.5h-4q0 6.5 5 7.5m11-7.5h4q0 6.5-5 7.5'

function placeIcon(pathData: string, centreX: number, centreY: number, size: number): string {
  const scaled = pathData.replace(RE_NUMBER, value => ((Number(value) * size) / GRID_SIZE).toFixed(2))
  return `M${round(centreX)} ${round(centreY)}${scaled}`
}

/** A column of CPU icons, as one path. */
export function drawChips(centreX: number, centresY: readonly number[], size: number, stroke: string): Shape[] {
  const pathData = centresY.map(centreY => placeIcon(CHIP, centreX, centreY, size)).join('')
  return pathData ? [createPath(pathData, { stroke, width: round(0.5 + size / 18) })] : []
}

export function drawTrophy(centreX: number, centreY: number, size: number, colour: string): Shape[] {
  return [
    createPath(placeIcon(CUP, centreX, centreY, size), { fill: colour }),
    createPath(placeIcon(HANDLES, centreX, centreY, size), { stroke: colour, width: 2 }),
  ]
}
