/** Font size range for nodes, and the font size of group labels. */
export const FONT_SIZES = { most: 21, least: 12, name: 18 } as const

/** Around a diagram, in px. */
export const MARGIN = 2

/** In px. */
export const SPACING = {
  betweenNodes: 10,
  alongDots: 68,
} as const

export interface RowMetrics {
  maxFontSize: number
  /** The width and height of a running pod, in em. */
  podSize: number
  /** What a node adds to the height of its lines, in em. */
  nodePadding: number
  betweenConnectedNodes: number
  groupPadding: number
  groupLabel: number
  /** The least padding of a row below which an edge passes. */
  detour: number
  /** What keeps the first rows of several diagrams in the same place, whatever follows them. */
  fixed?: { indent: number; indentGap: number; rowGap: number }
}

export const DEFAULT_METRICS: RowMetrics = {
  maxFontSize: FONT_SIZES.most,
  podSize: 2.1,
  nodePadding: 0.7,
  betweenConnectedNodes: 26,
  groupPadding: 9,
  groupLabel: 26,
  detour: 14,
}

/** For the talk's maps of a cluster, which share a layout. */
export const MAP_METRICS: RowMetrics = {
  maxFontSize: 23,
  podSize: 2.9,
  nodePadding: 0.5,
  betweenConnectedNodes: 42,
  groupPadding: 14,
  groupLabel: 33,
  detour: 0,
  fixed: { indent: 116, indentGap: 43, rowGap: 30 },
}

/** The font size of each row, in px. */
export type RowFontSizes = readonly number[]
