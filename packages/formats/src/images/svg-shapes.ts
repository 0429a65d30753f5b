/** Estimates what an SVG paints where, in a light colour scheme. It knows type and class selectors only. */
import type { Point } from '#base/geometry'
import type { Token } from './strip-svg.ts'
import { tokenize } from './strip-svg.ts'

type Rgb = [red: number, green: number, blue: number]
type Matrix = [a: number, b: number, c: number, d: number, e: number, f: number]
type Style = Record<string, string | undefined>

export interface SvgShape {
  isText: boolean
  /** Undefined if it isn't painted. */
  fill?: Rgb
  stroke?: Rgb
  box: { left: number; right: number; top: number; bottom: number }
}

const RE_SHAPE = /^(?:path|rect|circle|ellipse|line|polyline|polygon|text|use)$/
const RE_UNPAINTED = /^(?:defs|clipPath|mask|marker|pattern|symbol|foreignObject)$/
const RE_NUMBER = /[-+]?(?:\d+(?:\.\d*)?|\.\d+)(?:e[-+]?\d+)?/gi
const RE_LIGHT_NAME = /^(?:\w*white\w*|snow|ivory|gainsboro|lightgr[ae]y)$/
const RE_DARK_NAME = /^(?:black|navy|maroon|midnightblue|dark(?:blue|red|green|slategr[ae]y))$/
/** Stands for a gradient, and for a name that is neither light nor dark. */
const MID_TONE: Rgb = [128, 128, 128]
const ARGUMENT_COUNTS: Record<string, number> = { m: 2, l: 2, t: 2, h: 1, v: 1, c: 6, s: 4, q: 4, a: 7 }

const parseNumbers = (text = '') => Array.from(text.match(RE_NUMBER) ?? [], Number)

function parseColour(text: string): Rgb | undefined {
  const value = text.toLowerCase().replace(/^light-dark\(\s*/, '')
  if (/^(?:none|transparent)\b/.test(value)) return undefined
  const [, hex] = /^#([\da-f]{3,8})/.exec(value) ?? []
  const digits = hex && (hex.length < 6 ? hex.replaceAll(/./g, '$&$&') : hex)
  const [, rgb = ''] = /^rgba?\(([^)]*)/.exec(value) ?? []
  const [red, green = 0, blue = 0, alpha] = digits
    ? digits.match(/../g)!.map(pair => Number.parseInt(pair, 16))
    : parseNumbers(rgb).map(number => (rgb.includes('%') ? number * 2.55 : number))
  if (red !== undefined) return alpha === 0 ? undefined : [red, green, blue]
  const [name] = /^\w*/.exec(value)!
  return RE_LIGHT_NAME.test(name) ? [255, 255, 255] : RE_DARK_NAME.test(name) ? [0, 0, 0] : MID_TONE
}

function getPaint(style: Style, property: 'fill' | 'stroke'): Rgb | undefined {
  if (Number(style[`${property}-opacity`]) < 0.5 || Number(style.opacity) < 0.5) return undefined
  return parseColour(/^currentcolor/i.test(style[property]!) ? style.color! : style[property]!)
}

function parseDeclarations(text = ''): Style {
  return Object.fromEntries(text.split(';').map(declaration => declaration.split(':').map(part => part.trim())))
}

/** Returns declarations by selector. Rules inside an at-rule, such as those for dark mode, don't count. */
function parseStyleSheet(css: string): Map<string, Style> {
  const rules = new Map<string, Style>()
  const open: string[] = []
  for (const [, text = '', brace] of css.replaceAll(/<!\[CDATA\[|\]\]>/g, '').matchAll(/([^{}]*)([{}]|$)/g)) {
    const selectors = brace === '{' ? void open.push(text) : open.pop()
    for (const selector of open.length === 0 && selectors ? selectors.split(',') : []) {
      const name = selector.trim().replace(':root', 'svg')
      rules.set(name, { ...rules.get(name), ...parseDeclarations(text) })
    }
  }
  return rules
}

function readStyle({ name, attributes }: Token, rules: Map<string, Style>, inherited: Style): Style {
  const classes = attributes!.get('class')?.split(/\s+/) ?? []
  return Object.assign(
    { ...inherited },
    Object.fromEntries(attributes!),
    rules.get(name!),
    ...classes.map(name => rules.get(`.${name}`)),
    parseDeclarations(attributes!.get('style')),
  )
}

function applyTransform(matrix: Matrix, transform = ''): Matrix {
  return transform.split(')').reduce(([a, b, c, d, e, f], step): Matrix => {
    const numbers = parseNumbers(step)
    const [x = 0, y] = numbers
    if (step.includes('translate')) return [a, b, c, d, a * x + c * (y ?? 0) + e, b * x + d * (y ?? 0) + f]
    if (step.includes('scale')) return [a * x, b * x, c * (y ?? x), d * (y ?? x), e, f]
    if (!step.includes('matrix') || numbers.length < 6) return [a, b, c, d, e, f]
    const [g, h, i, j, k, l] = numbers as Matrix
    return [a * g + c * h, b * g + d * h, a * i + c * j, b * i + d * j, a * k + c * l + e, b * k + d * l + f]
  }, matrix)
}

/** Returns where each segment ends. */
function listPathPoints(data: string): Point[] {
  const points: Point[] = []
  let start: Point = [0, 0]
  for (const [, letter = '', text] of data.matchAll(/([a-df-z])([^a-df-z]*)/gi)) {
    const command = letter.toLowerCase()
    if (command === 'z') points.push(start)
    const numbers = parseNumbers(text)
    const count = ARGUMENT_COUNTS[command] ?? Infinity
    for (let end = count; end <= numbers.length; end += count) {
      const [x, y] = points.at(-1) ?? start
      const [originX, originY] = letter === command ? [x, y] : [0, 0]
      const last = numbers[end - 1]!
      if (command === 'h') points.push([originX + last, y])
      else points.push([command === 'v' ? x : originX + numbers[end - 2]!, originY + last])
      if (command === 'm' && end === count) start = points.at(-1)!
    }
  }
  return points
}

function listPoints({ name, attributes }: Token): Point[] {
  const read = (key: string) => {
    const [number = 0] = parseNumbers(attributes!.get(key))
    // Usually a background of 100%.
    return attributes!.get(key)?.endsWith('%') && /width|height/.test(key) ? number * 1000 : number
  }
  if (name === 'path') return listPathPoints(attributes!.get('d') ?? '')
  if (name!.startsWith('poly')) return listPathPoints(`M${attributes!.get('points') ?? ''}`)
  if (name === 'line') return [1, 2].map(end => [read(`x${end}`), read(`y${end}`)])
  if (name === 'circle' || name === 'ellipse')
    return [-1, 1].map(side => [
      read('cx') + side * (read('r') + read('rx')),
      read('cy') + side * (read('r') + read('ry')),
    ])
  return [0, 1].map(side => [read('x') + side * read('width'), read('y') + side * read('height')])
}

function getBox(points: Point[], [a, b, c, d, e, f]: Matrix): SvgShape['box'] {
  const box = { left: Infinity, right: -Infinity, top: Infinity, bottom: -Infinity }
  for (const [x, y] of points) {
    box.left = Math.min(box.left, a * x + c * y + e)
    box.right = Math.max(box.right, a * x + c * y + e)
    box.top = Math.min(box.top, b * x + d * y + f)
    box.bottom = Math.max(box.bottom, b * x + d * y + f)
  }
  return box
}

/** Lists the painted shapes, from back to front. */
export function listSvgShapes(svg: string): SvgShape[] {
  const tokens = tokenize(svg)
  const css = tokens.flatMap(({ name, end }, index) => (name === 'style' ? tokens.slice(index + 1, end) : []))
  const rules = parseStyleSheet(css.map(({ text }) => text).join(''))
  const root: Style = { fill: 'black', stroke: 'none', color: 'black' }
  const parents = [{ end: Infinity, style: root, matrix: [1, 0, 0, 1, 0, 0] as Matrix }]
  const shapes: SvgShape[] = []
  for (let index = 0; index < tokens.length; index++) {
    const token = tokens[index]!
    const { name, attributes, end } = token
    if (name && RE_UNPAINTED.test(name)) index = end
    if (!name || RE_UNPAINTED.test(name)) continue
    while (parents.at(-1)!.end < index) parents.pop()
    const style = readStyle(token, rules, parents.at(-1)!.style)
    const matrix = applyTransform(parents.at(-1)!.matrix, attributes!.get('transform'))
    parents.push({ end, style, matrix })
    // A root with a background isn't transparent.
    if (name === 'svg' && parseColour(style['background-color'] ?? style.background ?? 'none')) return []
    const fill = name === 'line' ? undefined : getPaint(style, 'fill')
    const stroke = getPaint(style, 'stroke')
    if (RE_SHAPE.test(name) && (fill || stroke))
      shapes.push({ isText: name === 'text', fill, stroke, box: getBox(listPoints(token), matrix) })
  }
  return shapes
}
