import type { RenderedFormula } from '../../model/mdast.ts'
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
  italic?: number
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

/** Widths that come from style sheets, by class: an automatic number, the gap before it, and a fraction's sides. */
const CLASS_WIDTHS: Record<string, number> = { 'eqn-num': 1.8, 'katex-tag': 1, 'nulldelimiter': 0.12 }

const RE_FONT_CLASS = /^(?:text|math)(?:bf|it|sf|tt|normal)$/

const letterWidths = new Map<string, number>()

/** Measures a formula in em of the surrounding text. */
export function measureFormula(tex: string, displayMode: boolean): Pick<RenderedFormula, 'width' | 'height' | 'parts'> {
  const root = renderToHtmlTree(tex, { displayMode, strict: false })
  return displayMode ? { ...measureBox(root), parts: listParts(root).map(measureBox) } : measureBox(root)
}

function measureBox(box: KatexBox): { width: number; height: number } {
  return { width: getBoxWidth(box) * SCALE, height: (box.height + box.depth) * SCALE }
}

/** KaTeX starts a new box after each outer operator or relation. An equation's number stays with the last one. */
function listParts({ classes, children = [] }: KatexBox): KatexBox[] {
  if (!classes?.includes('katex-html')) return children.flatMap(listParts)

  const [last, tag] = children.slice(-2)
  if (!last || !tag?.classes?.includes('katex-tag')) return children
  return [...children.slice(0, -2), { ...last, children: [last, tag] }]
}

function getBoxWidth({ classes = [], children = [], style = {}, width, italic = 0, text }: KatexBox): number {
  const margins =
    parseEm(style.marginLeft) + parseEm(style.marginRight) + parseEm(style.width) + parseEm(style.minWidth)
  if (text !== undefined) return margins + italic + (text.length > 1 ? measureWord(text, classes) : (width ?? 0.5))
  const widths = children.map(getBoxWidth)
  const isStack = classes.includes('vlist') || classes.includes('vlist-t')
  const inner = isStack ? Math.max(0, ...widths) : widths.reduce((sum, each) => sum + each, 0)
  const padding = parseEm(style.paddingLeft) + classes.reduce((sum, name) => sum + (CLASS_WIDTHS[name] ?? 0), 0)
  return margins + padding + inner * getSizeFactor(classes)
}

/** KaTeX merges adjacent characters into one box, but keeps only the first one's width. */
function measureWord(text: string, classes: string[]): number {
  const font = classes.find(name => RE_FONT_CLASS.test(name)) ?? 'text'
  return [...text].reduce((sum, character) => sum + measureCharacter(character, font), 0)
}

function measureCharacter(character: string, font: string): number {
  if (!/[a-z\d\s]/i.test(character)) return 0.5

  const tex = `\\${font}{${character.trim() || '~'}}`
  if (!letterWidths.has(tex)) letterWidths.set(tex, getBoxWidth(renderToHtmlTree(tex, { strict: false })))
  return letterWidths.get(tex)!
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
