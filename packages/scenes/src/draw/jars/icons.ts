import type { Shape } from '../shapes.ts'
import { createPath, round } from '../shapes.ts'

/** Icons are defined on a square grid of this size, with absolute coordinates. */
const GRID_SIZE = 24
const RE_COORDINATES = /([\d.]+),([\d.]+)/g

const CHIP =
  'M5,5 19,5 19,19 5,19zM10,10 14,10 14,14 10,14zM9,1 9,5M15,1 15,5M9,19 9,23M15,19 15,23M1,9 5,9M1,15 5,15M19,9 23,9M19,15 23,15'
const CUP = 'M6,2 18,2 18,9Q18,15 13,16L13,20 17,20 17,22 7,22 7,20 11,20 11,16Q6,15 6,9z'
const HANDLES = 'M6,4.5 2,4.5Q2,11 7,12M18,4.5 22,4.5Q22,11 17,12'

function placeIcon(pathData: string, centreX: number, centreY: number, size: number): string {
  const place = (value: string, centre: number) => round(centre + (Number(value) / GRID_SIZE - 0.5) * size)
  return pathData.replace(RE_COORDINATES, (_, x, y) => `${place(x, centreX)} ${place(y, centreY)}`)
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
