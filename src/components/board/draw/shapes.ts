import type { ActorId } from '../../../scenes/actors.ts'
import type { Writer } from '../../../scenes/writers.ts'
import type { SymbolName } from '../../symbols/symbols.ts'
import { writers } from '../../../scenes/writers.ts'
import { widthOf } from './letters.ts'

/**
 * The marks of which every picture of the board is made, as plain data in px of the picture.
 * What is drawn once for each colour scheme names its colours as CSS variables.
 */
export type Shape
  = | {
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
    opacity?: number
  }
  | { is: 'symbol', name: SymbolName, x: number, y: number, size: number, fill: string, opacity?: number }

export interface Box { x: number, y: number, w: number, h: number }

/** The smallest box that holds all of them, at least one. */
export function around(boxes: readonly Box[]): Box {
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

/** Whose colour: one who works, or a person's ink, or failure. */
export type Hue = Writer | 'ink' | 'failure'

/** The colour of one who works; `on`: of what stands on it; `soft`: its tint. */
export function hueOf(who: Hue, part?: 'on' | 'soft'): string {
  if (who === 'ink')
    return part === 'on' ? paper : part === 'soft' ? raised : ink
  const name = who === 'failure' ? 'failure' : `actor-${writers[who]}`
  return `var(--${name}${part === 'on' ? '-ink' : part === 'soft' ? '-soft' : ''})`
}

/** The API server's board, on which cards lie. */
export const boardFill = hueOf('kube-apiserver', 'soft')

export function actorOf(who: Writer): ActorId {
  return writers[who]
}

type Of<Kind extends Shape['is']> = Omit<Extract<Shape, { is: Kind }>, 'is'>

export function box(x: number, y: number, w: number, h: number, style: Partial<Of<'box'>> = {}): Shape {
  return { is: 'box', x, y, w, h, r: 8, ...style }
}

export function path(d: string, style: Partial<Of<'path'>> = {}): Shape {
  return { is: 'path', d, ...style }
}

/** One line of text; `y` is its baseline. 18 px and weight 500 unless told. */
export function words(x: number, y: number, text: string, style: Partial<Of<'text'>> = {}): Shape {
  return { is: 'text', x, y, text, ...style }
}

export function symbol(name: SymbolName, x: number, y: number, size: number, fill: string): Shape {
  return { is: 'symbol', name, x, y, size, fill }
}

/** The sign of failure: nothing else is red without it. */
export function cross(x: number, y: number, r = 11): Shape[] {
  const arm = round(r * 0.38)
  return [
    path(`M${x - r} ${y}a${r} ${r} 0 1 1 ${2 * r} 0a${r} ${r} 0 1 1 ${-2 * r} 0z`, {
      fill: red,
      stroke: paper,
      width: 2,
    }),
    path(`M${round(x - arm)} ${round(y - arm)}l${2 * arm} ${2 * arm}m0 ${-2 * arm}l${-2 * arm} ${2 * arm}`, {
      stroke: hueOf('failure', 'on'),
      width: 2.6,
    }),
  ]
}

/** Fits, kept, written. */
export function tick(x: number, y: number, stroke = ink, size = 14): Shape {
  return path(
    `M${round(x - size / 2)} ${y}l${round(size * 0.35)} `
    + `${round(size * 0.38)}l${round(size * 0.62)} ${round(-size * 0.8)}`,
    { stroke, width: 3 },
  )
}

export function hexagon(x: number, y: number, r: number): string {
  const corners = Array.from({ length: 6 }, (_, at) => Math.PI / 3 * at - Math.PI / 2)
  return `M${corners.map(turn => `${round(x + r * Math.cos(turn))} ${round(y + r * Math.sin(turn))}`).join('L')}z`
}

/** Breaks a name into two lines of about the same width, at a space or after a hyphen. */
export function twoLines(text: string): string[] {
  const breaks = [...text.matchAll(/ |-/g)].map(({ index, 0: at }) => [
    text.slice(0, index + (at === '-' ? 1 : 0)),
    text.slice(index + 1),
  ])
  return (
    breaks.sort((a, b) => Math.max(...a.map(line => widthOf(line))) - Math.max(...b.map(line => widthOf(line))))[0] ?? [
      text,
    ]
  )
}

/** Where the API server's name stands on its board, in two lines: the symbol is beside the shorter one. */
export function nameLines([first = '', second = '']: readonly string[]): { x: number, text: string }[] {
  const isFirstShort = widthOf(first) <= widthOf(second)
  return [{ x: isFirstShort ? 34 : 12, text: first }, { x: isFirstShort ? 12 : 34, text: second }]
}

export function round(value: number): number {
  return Math.round(value * 10) / 10
}
