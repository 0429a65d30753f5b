/** In points from the top left corner of the page, turned so that most of its text is upright. */
export interface Box {
  left: number
  top: number
  right: number
  bottom: number
}

export interface RunFont {
  /** Without the prefix of a subset, such as `Times-Bold`. */
  name: string
  isBold: boolean
  isItalic: boolean
  isMonospace: boolean
}

/** Text on one baseline in one style, without a wide gap. Its box reaches from 0.8 em above the baseline to 0.2 below. */
export interface TextRun extends Box {
  /** It ends with a space if one separates it from the next run on its line. */
  text: string
  baseline: number
  /** The font size in points. */
  size: number
  font: RunFont
  /** The target of the web or mail link that covers it. */
  url?: string
  /** It isn't upright, like a stamp in the margin or the label of an axis. */
  isRotated: boolean
  /** None of it is black, white or grey. */
  isColored?: boolean
  /** The page may not show it, like a scan's recognized text, so it belongs in a hidden range. */
  isUncertain: boolean
}

/** A part of a page that was saved as an image. Its labels and caption aren't among the page's runs. */
export interface PageFigure extends Box {
  /** `slide` is all that is below a slide's title. */
  kind: 'figure' | 'table' | 'equation' | 'slide'
  url: string
  /** The caption as printed, line by line, with its "Figure 1:". Empty if there is none. */
  caption: TextRun[][]
  /** The text of a table's cells, row by row, or the labels of a picture without a caption. */
  rows: string[][]
  /** The size of a slide's text, which the lines that remain may no longer show. */
  bodySize?: number
  /** It comes before the run with this index, which may be the number of runs. */
  runIndex: number
}

export interface PdfPage {
  /** Counted from 1. */
  number: number
  width: number
  height: number
  /** In content-stream order. */
  runs: TextRun[]
  figures: PageFigure[]
}
