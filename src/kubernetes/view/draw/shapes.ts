import type { SymbolName } from '../../../components/symbols/symbols.ts'
import type { ActorId } from '../../scenes/actors.ts'
import type { Writer } from '../../scenes/program-by-writer.ts'
import { writers } from '../../scenes/program-by-writer.ts'
import { measureText } from './text-metrics.ts'

/** A drawing primitive, as plain data in px. Colours are CSS variables, so one drawing serves both schemes. */
export type Shape =
  | {
      is: 'box'
      x: number
      y: number
      w: number
      h: number
      r?: number
      fill?: string
      stroke?: string
      width?: number
      dash?: string
      opacity?: number
    }
  | {
      is: 'path'
      d: string
      fill?: string
      stroke?: string
      width?: number
      dash?: string
      cap?: 'butt'
      /** Its dashes keep moving along it while the scene is on screen. */
      flows?: boolean
      opacity?: number
    }
  | {
      is: 'text'
      x: number
      y: number
      text: string
      size?: number
      weight?: number
      fill?: string
      anchor?: 'middle' | 'end'
      struck?: boolean
      mono?: boolean
      opacity?: number
    }
  | { is: 'symbol'; name: SymbolName; x: number; y: number; size: number; fill: string; opacity?: number }

export interface Box {
  x: number
  y: number
  w: number
  h: number
}

/** Requires at least one box. */
export function getBoundingBox(boxes: readonly Box[]): Box {
  const [x, y] = [Math.min(...boxes.map(box => box.x)), Math.min(...boxes.map(box => box.y))]
  return {
    x,
    y,
    w: Math.max(...boxes.map(box => box.x + box.w)) - x,
    h: Math.max(...boxes.map(box => box.y + box.h)) - y,
  }
}

export const ink = 'var(--ink)'
export const soft = 'var(--ink-soft)'
export const faint = 'var(--line)'
export const edge = 'var(--line-strong)'
export const paper = 'var(--paper)'
export const raised = 'var(--raised)'
export const red = 'var(--failure)'

/** A component's colour, the neutral text colour, or the failure colour. */
export type Hue = Writer | 'ink' | 'failure'

/** Returns a hue's CSS colour. `on` gives the colour for text on it, and `soft` its tint. */
export function getColour(owner: Hue, part?: 'on' | 'soft'): string {
  if (owner === 'ink') return part === 'on' ? paper : part === 'soft' ? raised : ink
  const name = owner === 'failure' ? 'failure' : `actor-${writers[owner]}`
  return `var(--${name}${part === 'on' ? '-ink' : part === 'soft' ? '-soft' : ''})`
}

/** Background of the API server's area. */
export const apiServerFill = getColour('kube-apiserver', 'soft')

export function getActorId(owner: Writer): ActorId {
  return writers[owner]
}

type ShapeProps<Kind extends Shape['is']> = Omit<Extract<Shape, { is: Kind }>, 'is'>

export function createRect(x: number, y: number, w: number, h: number, style: Partial<ShapeProps<'box'>> = {}): Shape {
  return { is: 'box', x, y, w, h, r: 8, ...style }
}

export function createPath(d: string, style: Partial<ShapeProps<'path'>> = {}): Shape {
  return { is: 'path', d, ...style }
}

/** One line of text with its baseline at `y`. Defaults to 18 px and weight 500. */
export function createText(x: number, y: number, text: string, style: Partial<ShapeProps<'text'>> = {}): Shape {
  return { is: 'text', x, y, text, ...style }
}

export function createSymbol(name: SymbolName, x: number, y: number, size: number, fill: string): Shape {
  return { is: 'symbol', name, x, y, size, fill }
}

/** The failure symbol. Red is never used without it. */
export function createCross(x: number, y: number, r = 11): Shape[] {
  const arm = round(r * 0.38)
  return [
    createPath(`M${x - r} ${y}a${r} ${r} 0 1 1 ${2 * r} 0a${r} ${r} 0 1 1 ${-2 * r} 0z`, {
      fill: red,
      stroke: paper,
      width: 2,
    }),
    createPath(`M${round(x - arm)} ${round(y - arm)}l${2 * arm} ${2 * arm}m0 ${-2 * arm}l${-2 * arm} ${2 * arm}`, {
      stroke: getColour('failure', 'on'),
      width: 2.6,
    }),
  ]
}

/** The success symbol. */
export function createTick(x: number, y: number, stroke = ink, size = 14): Shape {
  return createPath(
    `M${round(x - size / 2)} ${y}l${round(size * 0.35)} ` +
      `${round(size * 0.38)}l${round(size * 0.62)} ${round(-size * 0.8)}`,
    { stroke, width: 3 },
  )
}

export function getHexagonPathData(x: number, y: number, r: number): string {
  const corners = Array.from({ length: 6 }, (_, at) => (Math.PI / 3) * at - Math.PI / 2)
  return `M${corners.map(turn => `${round(x + r * Math.cos(turn))} ${round(y + r * Math.sin(turn))}`).join('L')}z`
}

/** Breaks a name into two lines of about the same width, at a space or after a hyphen. */
export function splitInTwoLines(text: string): string[] {
  const breaks = [...text.matchAll(/ |-/g)].map(({ index, 0: at }) => [
    text.slice(0, index + (at === '-' ? 1 : 0)),
    text.slice(index + 1),
  ])
  return (
    breaks.sort(
      (a, b) => Math.max(...a.map(line => measureText(line))) - Math.max(...b.map(line => measureText(line))),
    )[0] ?? [text]
  )
}

/** Positions the two lines of the API server's name, leaving room for the symbol before the first. */
export function layOutServerName([first = '', second = '']: readonly string[]): { x: number; text: string }[] {
  return [
    { x: 34, text: first },
    { x: 12, text: second },
  ]
}

export function round(value: number): number {
  return Math.round(value * 10) / 10
}
