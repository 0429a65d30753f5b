import katex from 'katex'

/** A node of KaTeX's box tree. Lengths are in em of the formula's font. */
interface KatexBox {
  classes?: string[]
  children?: KatexBox[]
  style?: Record<string, string | undefined>
  height: number
  depth: number
  /** Set only for single characters. */
  width?: number
  text?: string
}

/** Returns the box tree before it is serialized to HTML. KaTeX's types omit this function. */
const { __renderToHTMLTree: renderToHtmlTree } = katex as unknown as {
  __renderToHTMLTree: (tex: string, options: object) => KatexBox
}

/** KaTeX renders formulas slightly larger than the surrounding text. */
const SCALE = 1.21
/** KaTeX's sizes 1 to 11, in em. */
const SIZES = [0.5, 0.6, 0.7, 0.8, 0.9, 1, 1.2, 1.44, 1.728, 2.074, 2.488]

/** Measures a formula in em of the surrounding text. */
export function measureFormula(tex: string, displayMode: boolean): { width: number; height: number } {
  const boxes = renderToHtmlTree(tex, { displayMode, strict: false })
  return { width: getBoxWidth(boxes) * SCALE, height: (boxes.height + boxes.depth) * SCALE }
}

function getBoxWidth({ classes = [], children = [], style = {}, width, text }: KatexBox): number {
  const margins =
    parseEm(style.marginLeft) + parseEm(style.marginRight) + parseEm(style.width) + parseEm(style.minWidth)
  if (text !== undefined) return margins + (text.length > 1 ? text.length * 0.5 : (width ?? 0.5))
  const widths = children.map(getBoxWidth)
  const isStack = classes.includes('vlist') || classes.includes('vlist-t')
  const inner = isStack ? Math.max(0, ...widths) : widths.reduce((sum, each) => sum + each, 0)
  return margins + inner * getSizeFactor(classes)
}

function getSizeFactor(classes: string[]): number {
  const findSize = (prefix: string) =>
    Number(classes.find(name => new RegExp(`^${prefix}size\\d+$`).test(name))?.replace(/\D+/, ''))
  const [from, to] = [findSize('reset-'), findSize('')]
  return from && to ? SIZES[to - 1]! / SIZES[from - 1]! : 1
}

function parseEm(length: string | undefined): number {
  return length?.endsWith('em') ? Number.parseFloat(length) : 0
}
