import katex from 'katex'

/** A node of the boxes that KaTeX makes; lengths in em of the formula's own type. */
interface Box {
  classes?: string[]
  children?: Box[]
  style?: Record<string, string | undefined>
  height: number
  depth: number
  /** Of a letter alone. */
  width?: number
  text?: string
}

/** KaTeX's own function, which its types leave out: the boxes before they are HTML. */
const { __renderToHTMLTree: boxesOf } = katex as unknown as {
  __renderToHTMLTree: (tex: string, options: object) => Box
}

/** KaTeX sets formulas a little larger than the text around them. */
const SCALE = 1.21
/** KaTeX's sizes 1 to 11, in em. */
const SIZES = [0.5, 0.6, 0.7, 0.8, 0.9, 1, 1.2, 1.44, 1.728, 2.074, 2.488]

/** How wide and how high a formula stands, in em of the text around it. */
export function extentOfFormula(tex: string, displayMode: boolean): { width: number, height: number } {
  const boxes = boxesOf(tex, { displayMode, strict: false })
  return { width: widthOf(boxes) * SCALE, height: (boxes.height + boxes.depth) * SCALE }
}

function widthOf({ classes = [], children = [], style = {}, width, text }: Box): number {
  const margins = em(style.marginLeft) + em(style.marginRight) + em(style.width) + em(style.minWidth)
  if (text !== undefined)
    return margins + (text.length > 1 ? text.length * 0.5 : width ?? 0.5)
  const widths = children.map(widthOf)
  const isStack = classes.includes('vlist') || classes.includes('vlist-t')
  const inner = isStack ? Math.max(0, ...widths) : widths.reduce((sum, each) => sum + each, 0)
  return margins + inner * factorOf(classes)
}

function factorOf(classes: string[]): number {
  const size = (prefix: string) =>
    Number(classes.find(name => new RegExp(`^${prefix}size\\d+$`).test(name))?.replace(/\D+/, ''))
  const [from, to] = [size('reset-'), size('')]
  return from && to ? SIZES[to - 1]! / SIZES[from - 1]! : 1
}

function em(length: string | undefined): number {
  return length?.endsWith('em') ? Number.parseFloat(length) : 0
}
