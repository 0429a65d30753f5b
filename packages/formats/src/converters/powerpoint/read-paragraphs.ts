/** Reads text with the formatting that it inherits from the layout, the master and the presentation. */
import type { Element } from '@xmldom/xmldom'
import type { SourceShape, SourceSlide } from './types.ts'
import { findChild, findChildren, findDescendants, getChildren, getName } from '../office/xml.ts'
import { findInherited } from './read-shapes.ts'

const DEFAULT_SIZE = 1800
const MAX_LEVEL = 8

export interface TextRun {
  /** `a:r`, `a:fld`, `a:br`, or the wrapper of a formula. */
  element: Element
  text: string
  /** In points. */
  size: number
  /** Its `a:rPr`, then the defaults in order of priority. */
  sources: Element[]
  /** A formula's own runs, each of which has a colour. */
  parts: TextRun[]
}

export interface SourceParagraph {
  element: Element
  level: number
  /** Its `a:pPr`, then those of its level in order of priority. */
  sources: Element[]
  runs: TextRun[]
  /** Of its largest run, in points. */
  size: number
}

export function readInherited(sources: (Element | undefined)[], name: string): string | undefined {
  return sources.find(source => source?.getAttribute(name))?.getAttribute(name) ?? undefined
}

function listStyles({ placeholder, sources }: SourceShape, { master, presentation }: SourceSlide) {
  const masterStyle = /title$/i.test(placeholder ?? '') && placeholder !== 'subTitle' ? 'titleStyle' : 'bodyStyle'
  return [
    ...sources.slice(1).map(source => findChild(source, 'txBody', 'a:lstStyle')),
    placeholder && sources[0]?.localName === 'sp' ? findChild(master?.root, 'txStyles', masterStyle) : undefined,
    findChild(presentation.root, 'defaultTextStyle'),
  ]
}

function readRunText(run: Element): string {
  if (getName(run) === 'a:br') return '\n'
  return findDescendants(run, ['a:t', 'm:t'])
    .map(text => text.textContent)
    .join('')
}

function listRuns(parent: Element | undefined): Element[] {
  return getChildren(parent).flatMap(child => {
    if (child.localName === 'AlternateContent') return listRuns(findChild(child, 'Choice'))
    return ['r', 'fld', 'br', 'm', 'oMath', 'oMathPara'].includes(child.localName) ? [child] : []
  })
}

/** Reads a shape's or a cell's text body. `style` holds the colour that a shape's or a table's style gives to it. */
export function readParagraphs(
  body: Element | undefined,
  shape: SourceShape,
  slide: SourceSlide,
  style: Element | undefined = findChild(shape.element, 'style', 'a:fontRef'),
): SourceParagraph[] {
  const styles = listStyles(shape, slide)

  return findChildren(body, 'a:p').map(element => {
    const properties = findChild(element, 'a:pPr')
    const level = Math.min(MAX_LEVEL, Math.max(0, Number(properties?.getAttribute('lvl')) || 0))
    const levels = [findChild(body, 'a:lstStyle'), ...styles].map(list => findChild(list, `a:lvl${level + 1}pPr`))
    const defaults = levels.map(source => findChild(source, 'a:defRPr')).toSpliced(1, 0, style)
    const readSize = (own: Element | undefined) => Number(readInherited([own, ...defaults], 'sz') ?? DEFAULT_SIZE) / 100

    function readRun(run: Element): TextRun {
      const [own] = findDescendants(run, ['a:rPr'])
      const sources = [own, ...defaults].filter(source => source !== undefined)
      const parts = findDescendants(run, ['m:r']).map(readRun)
      return { element: run, text: readRunText(run), size: readSize(own), sources, parts }
    }

    const runs = listRuns(element).map(readRun)
    const size = runs.reduce((largest, run) => Math.max(largest, run.size), 0)

    return {
      element,
      level,
      sources: [properties, ...levels].filter(source => source !== undefined),
      runs,
      size: size || readSize(findChild(element, 'a:endParaRPr')),
    }
  })
}

export function readShapeParagraphs(shape: SourceShape, slide: SourceSlide): SourceParagraph[] {
  return readParagraphs(findChild(shape.element, 'txBody'), shape, slide)
}

export function readFont({ sources }: TextRun, kind: 'a:latin' | 'a:sym'): string {
  return findInherited(sources, kind)?.getAttribute('typeface') ?? ''
}
