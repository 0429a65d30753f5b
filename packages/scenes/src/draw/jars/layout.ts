/** Places jars once for a whole scene, so that they keep their size and place. Lengths are in px. */
import type { Box } from '../shapes.ts'
import type { Jar, JarLayout, JarPlace } from './jar-types.ts'
import { createBox } from '../charts/chart-builder.ts'
import { LINE_HEIGHT } from '../charts/fit-text.ts'
import { layOutVerdict, wrapLabels, wrapName } from './jar-text.ts'
import { fitHexagons } from './pack-hexagons.ts'
import { NAMED_HEIGHT, stackBlocks } from './stack-blocks.ts'

export interface JarLayoutOptions {
  /** More jars continue in further rows, which share the area's height. A phone has room for three. */
  maxColumns?: number
  /** Left empty above each row. */
  rowMargin?: number
  maxLabelLines?: number
  /** Of its column, for each jar. */
  widthShare?: number
}

/** `padding` is the height that a jar has besides its capacity. */
export const JAR = { maxWidth: 260, widthShare: 0.84, padding: 5, lidHeight: 28, nameMargin: 6 }
const HEIGHT = { max: 260, maxUnscaled: 190, min: 30, readable: 60, smallest: 52, step: 2 }
/** The least height of a cell. */
export const MIN_UNIT = { plain: 10, icons: 17 }

/** The heights of the jars' capacities. `unit` is that of one CPU, if all jars are to scale. */
interface Scale {
  heights: Map<string, number>
  unit: number
}

/** What is between a jar's rim and its verdict. */
export function measureTop(jar: Jar, height: number): number {
  const hasAbove = jar.capacity && jar.pods.some(({ state }) => state === 'refused' || state === 'left')
  const stack = hasAbove ? stackBlocks(jar, height) : undefined
  return (stack?.overflow ?? 0) + (stack?.left ? NAMED_HEIGHT : 0) + (jar.lids?.length ?? 0) * JAR.lidHeight
}

/** If the smallest jar would be too low for its pods, the heights only keep the order of the capacities. */
function createScale(jars: readonly Jar[], tallest: number): Scale {
  const getLargest = (resource: string) =>
    Math.max(0, ...jars.map(({ capacity }) => (capacity?.resource === resource ? capacity.amount : 0)))
  const getShare = ({ capacity }: Jar) => (capacity ? capacity.amount / (getLargest(capacity.resource) || 1) : 1)
  const getNeeded = ({ pods }: Jar) => (pods.length > 1 ? 2 : 1) * NAMED_HEIGHT - JAR.padding

  const isToScale = jars.every(jar => [0, 1].includes(getShare(jar)) || getShare(jar) * tallest >= getNeeded(jar))
  const base = isToScale ? 0 : Math.min(HEIGHT.smallest, tallest)
  const getHeight = (jar: Jar) => {
    if (!jar.capacity) return Math.min(tallest, HEIGHT.maxUnscaled)

    // Without any capacity, it only holds the name of a pod that requests none.
    return jar.capacity.amount > 0 ? base + getShare(jar) * (tallest - base) : NAMED_HEIGHT - JAR.padding
  }

  return {
    heights: new Map(jars.toReversed().map(jar => [jar.id, getHeight(jar)])),
    unit: isToScale ? tallest / (getLargest('cpu') || Infinity) : 0,
  }
}

/** The largest scale at which every jar fits in every step, with all that is on top of it. */
function fitScale(jars: readonly Jar[], available: number, columnWidth: number): Scale {
  const verdictHeights = jars.map(({ verdict }) => (verdict ? layOutVerdict(verdict, columnWidth).height : 0))

  for (let tallest = Math.max(HEIGHT.min, Math.min(HEIGHT.max, available)); ; tallest -= HEIGHT.step) {
    const scale = createScale(jars, tallest)
    const fits = jars.every((jar, index) => {
      const height = scale.heights.get(jar.id)!
      return height + measureTop(jar, height) + verdictHeights[index]! <= available
    })

    if (fits || tallest <= HEIGHT.min) return scale
  }
}

/** Whole CPUs and halves can be counted. */
function chooseCells(jars: readonly Jar[], { unit }: Scale): JarLayout['cells'] {
  const isCountable = ({ capacity, pods }: Jar) =>
    capacity?.resource !== 'cpu' ||
    (Number.isInteger(capacity.amount) && pods.every(({ amount = 0 }) => Number.isInteger(2 * amount)))

  if (unit < MIN_UNIT.plain || !jars.every(isCountable)) return 'none'
  return unit < MIN_UNIT.icons ? 'plain' : 'icons'
}

/** `steps` has the jars of each step. A jar may be missing from some. */
export function layOutJars(steps: readonly (readonly Jar[])[], area: Box, options: JarLayoutOptions = {}): JarLayout {
  const { maxColumns = Infinity, rowMargin = 0, maxLabelLines = 2, widthShare = JAR.widthShare } = options
  const jars = steps.flat()
  const ids = [...new Set(jars.map(({ id }) => id))]
  const rowCount = Math.max(1, Math.ceil(ids.length / maxColumns))
  const columnCount = Math.max(1, Math.ceil(ids.length / rowCount))
  const columnWidth = area.w / columnCount
  const columnHeight = area.h / rowCount - rowMargin
  const width = Math.round(Math.min(JAR.maxWidth, columnWidth * widthShare))

  const nameHeight = Math.max(1, ...jars.map(jar => wrapName(jar, columnWidth).length)) * LINE_HEIGHT + JAR.nameMargin
  const fit = (cells: JarLayout['cells']) => {
    const lineCount = Math.max(0, ...jars.map(jar => wrapLabels(jar, columnWidth, { cells, maxLabelLines }).length))
    const floor = columnHeight - nameHeight - lineCount * LINE_HEIGHT - JAR.padding
    const scale = fitScale(jars, floor - JAR.padding, columnWidth)
    return { floor, scale, cells: chooseCells(jars, scale) }
  }

  // Without icons, the capacities need a line below the names.
  const withIcons = fit('icons')
  const { floor, scale, cells } = withIcons.cells === 'icons' ? withIcons : fit('none')

  const createPlace = (id: string, index: number): JarPlace => {
    const x = area.x + (index % columnCount) * columnWidth
    const y = area.y + Math.floor(index / columnCount) * (columnHeight + rowMargin) + rowMargin
    const height = scale.heights.get(id)! + JAR.padding

    return {
      column: createBox(x, y, columnWidth, columnHeight),
      box: createBox(x + (columnWidth - width) / 2, y + floor - height, width, height),
      podCount: Math.max(...jars.map(jar => (jar.id === id ? jar.pods.length : 0))),
    }
  }

  const unscaled = jars.filter(({ capacity }) => !capacity)
  const hexagons = fitHexagons(
    unscaled.flatMap(({ pods }) => pods),
    Math.max(0, ...unscaled.map(({ pods }) => pods.length)),
    { w: width, h: Math.max(HEIGHT.min, ...unscaled.map(({ id }) => scale.heights.get(id)!)) + JAR.padding },
  )

  const places = new Map(ids.map((id, index) => [id, createPlace(id, index)]))
  const isCrowded = Math.max(...scale.heights.values()) < HEIGHT.readable
  return { places, cells, hexagons, nameHeight, maxLabelLines, isCrowded }
}
