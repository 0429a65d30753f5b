/** Reads the click on which each shape or paragraph appears. */
import type { Element } from '@xmldom/xmldom'
import type { SourceShape, SourceSlide } from './types.ts'
import { findChild, findDescendants, getChildren } from '../office/xml.ts'

interface Effect {
  /** `entr`, `exit`, `emph` or `path`. */
  type: string
  click: number
  /** The first and last paragraph, unless it is for the whole shape. */
  range?: [number, number]
}

export interface Animations {
  /** Returns 0 for what is there from the start. */
  getClick: (id: string, paragraph?: number) => number
  /** Returns the click on which the shape leaves or moves, and so shows what is behind it. */
  getExitClick: (id: string) => number | undefined
  /** Makes a paragraph appear when what covers it leaves. */
  delay: (id: string, paragraph: number | undefined, click: number) => void
  /** Whether any effect does more than make something appear. */
  hasOtherEffects: boolean
}

function readEffect(node: Element, click: number): Effect {
  const [range] = findDescendants(node, ['pRg'])
  return {
    type: node.getAttribute('presetClass') ?? '',
    click,
    range: range && [Number(range.getAttribute('st')), Number(range.getAttribute('end'))],
  }
}

export function readAnimations(slide: SourceSlide): Animations {
  const timing = findChild(slide.root, 'timing') ?? findChild(slide.root, 'AlternateContent', 'Choice', 'timing')
  const sequences = timing ? findDescendants(timing, ['seq']) : []
  const effects = new Map<string, Effect[]>()
  const addEffects = (id: string, added: Effect[]) =>
    effects.set(id, [...new Set([...(effects.get(id) ?? []), ...added])])
  let hasOtherEffects = false
  let click = 0

  for (const sequence of sequences) {
    // Any other sequence starts with a click on a shape.
    const isMain = getChildren(sequence)[0]?.getAttribute('nodeType') === 'mainSeq'
    for (const node of findDescendants(sequence, ['cTn']).filter(node => node.hasAttribute('presetClass'))) {
      if (node.getAttribute('nodeType') === 'clickEffect') click++
      const effect = readEffect(node, click)
      if (effect.type !== 'mediacall' && (!isMain || effect.type !== 'entr')) hasOtherEffects = true
      addEffects(findDescendants(node, ['spTgt'])[0]?.getAttribute('spid') ?? '', [effect])
    }
  }

  // A group's members move with it.
  function inherit({ id, children }: SourceShape): void {
    for (const child of children) {
      addEffects(child.id, effects.get(id) ?? [])
      inherit(child)
    }
  }
  slide.shapes.forEach(inherit)

  function getClick(id: string, paragraph = -1): number {
    const isTarget = ({ range }: Effect) => !range || (paragraph >= range[0] && paragraph <= range[1])
    const entrances = effects.get(id)?.filter(effect => effect.type === 'entr' && isTarget(effect)) ?? []
    return (entrances.find(({ range }) => range) ?? entrances[0])?.click ?? 0
  }

  function delay(id: string, paragraph: number | undefined, click: number): void {
    const range: Effect['range'] = paragraph === undefined ? undefined : [paragraph, paragraph]
    if (click > getClick(id, paragraph)) effects.set(id, [{ type: 'entr', click, range }, ...(effects.get(id) ?? [])])
  }

  const isLeaving = ({ type, range }: Effect) => !range && (type === 'exit' || type === 'path')
  return { getClick, getExitClick: id => effects.get(id)?.find(isLeaving)?.click, delay, hasOtherEffects }
}
