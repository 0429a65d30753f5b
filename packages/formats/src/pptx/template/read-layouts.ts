/** Reads a template's layouts, with what their placeholders inherit from the master and the theme. */
import type { Element } from '@xmldom/xmldom'
import type { SchemeColors } from '../../converters/office/read-colors.ts'
import type { Placeholder } from '../types.ts'
import type { CopiedPart } from './copy-masters.ts'
import type { LayoutPlaceholder, UserLayout, UserMaster } from './types.ts'
import { readFillColor, readSchemeColors } from '../../converters/office/read-colors.ts'
import { findChild, findChildren, findDescendants, getAttribute, getChildren } from '../../converters/office/xml.ts'
import { EMU_PER_PIXEL, EMU_PER_POINT } from '../xml/text-xml.ts'
import {
  findFill,
  findPlaceholderElement,
  listFixedShapes,
  readArtwork,
  readFrame,
  readOpaqueColor,
  readShapeText,
} from './read-artwork.ts'

interface LayoutContext {
  master: Element
  fontScheme?: Element
  schemeColors: SchemeColors
}

/** The type of the master's placeholder that each type inherits from. */
const MASTER_TYPES: Record<string, string> = { ctrTitle: 'title', subTitle: 'body', obj: 'body' }
const FOOTER_TYPES = ['dt', 'ftr', 'sldNum', 'hdr']
/** In EMU. */
const DEFAULT_INSETS = { lIns: 91_440, tIns: 45_720, rIns: 91_440, bIns: 45_720 }
/** Common fonts that are wider than Inter, in which the slides are laid out. */
const LETTER_WIDTHS: [RegExp, number][] = [
  [/courier|consolas|mono/i, 1.2],
  [/verdana|montserrat|arial black|gotham|bookman|lexend|libre baskerville/i, 1.14],
  [/century gothic|poppins|lucida|dejavu|merriweather|avenir next/i, 1.08],
]
const CAPITALS_WIDTH = 1.25
/** What a placeholder's prompt says if it is for a part of the byline. */
const FIELD_PROMPTS: [LayoutPlaceholder['field'], RegExp][] = [
  ['author', /author|presenter|speaker|\bname\b|autor|auteur|referent|作者|姓名|汇报人/i],
  ['date', /\bdat[ae]\b|datum|fecha|日期|\b20\d\d\b/i],
]

function isLevelStyle({ localName }: Element): boolean {
  return localName.startsWith('lvl')
}

function getType(shape: Element): string {
  return findPlaceholderElement(shape)?.getAttribute('type') || 'obj'
}

function listPlaceholderShapes(root: Element): Element[] {
  return getChildren(findChild(root, 'cSld', 'spTree')).filter(findPlaceholderElement)
}

/** Returns an attribute of the first of the elements that has it. */
function inherit(elements: (Element | undefined)[], path: string[], name: string): string | undefined {
  return elements.map(element => findChild(element, ...path)?.getAttribute(name)).find(Boolean) ?? undefined
}

/** Returns undefined if the text is turned or vertical, or has no room. */
function readTextArea(shapes: Element[]): Pick<LayoutPlaceholder, 'box' | 'padding'> | undefined {
  const transform = shapes.map(shape => findChild(shape, 'spPr', 'a:xfrm')).find(Boolean)
  const isVertical = (inherit(shapes, ['txBody', 'a:bodyPr'], 'vert') ?? 'horz') !== 'horz'
  if (!transform || Number(transform.getAttribute('rot')) || isVertical) return undefined

  const frame = readFrame(transform)
  const [left = 0, top = 0, right = 0, bottom = 0] = Object.entries(DEFAULT_INSETS).map(
    ([name, inset]) => (Number(inherit(shapes, ['txBody', 'a:bodyPr'], name) ?? inset) || 0) / EMU_PER_PIXEL,
  )
  const width = frame.width - left - right
  const box = { x: frame.x + left, y: frame.y + top, width, height: Math.max(1, frame.height - top - bottom) }
  return width > 1 && Object.values(box).every(Number.isFinite)
    ? { box, padding: { left, top, right, bottom } }
    : undefined
}

function convertCentipoints(value: string | undefined): number {
  return ((Number(value) / 100) * EMU_PER_POINT) / EMU_PER_PIXEL || 0
}

/** `levels` are the styles of the first level, from the nearest to the master's. */
function readParagraphStyle(levels: (Element | undefined)[]): Partial<LayoutPlaceholder> {
  const marker = levels.flatMap(getChildren).find(({ localName }) => /^bu(?:None|Char|Blip|AutoNum)$/.test(localName))
  const readGap = (name: string) => convertCentipoints(inherit(levels, [name, 'a:spcPts'], 'val'))

  return {
    hasBullets: marker && marker.localName !== 'buNone',
    isHanging: Number(inherit(levels, [], 'indent')) < 0,
    isCentered: inherit(levels, [], 'algn') === 'ctr',
    lineSpacing: Number(inherit(levels, ['a:lnSpc', 'a:spcPct'], 'val')) / 100_000 || 1,
    paragraphGap: readGap('a:spcBef') + readGap('a:spcAft'),
  }
}

function readPlaceholder(shape: Element, { master, fontScheme, schemeColors }: LayoutContext): LayoutPlaceholder[] {
  const type = getType(shape)
  const masterType = MASTER_TYPES[type] ?? type
  const inherited = listPlaceholderShapes(master).filter(other => getType(other) === masterType)
  // LibreOffice saves no styles to inherit. It formats the master's sample text, and its layouts may not match that.
  const needsOwnStyle = !findChild(master, 'txStyles')
  const shapes = needsOwnStyle ? [...inherited, shape] : [shape, ...inherited]
  const area = readTextArea(shapes)
  if (!area) return []

  const masterStyle = findChild(master, 'txStyles', `${FOOTER_TYPES.includes(type) ? 'other' : masterType}Style`)
  const lists = [...shapes.map(each => findChild(each, 'txBody', 'a:lstStyle')), masterStyle]
  const levels = lists.map(list => findChild(list, 'a:lvl1pPr'))
  const samples = needsOwnStyle ? shapes.flatMap(each => findDescendants(each, ['a:rPr', 'a:endParaRPr'])) : []
  const styles = [...levels.map(level => findChild(level, 'a:defRPr')), ...samples]

  const typeface = inherit(styles, ['a:latin'], 'typeface') ?? '+mn-lt'
  const themeFont = findChild(fontScheme, typeface.startsWith('+mj') ? 'a:majorFont' : 'a:minorFont')
  const font = typeface.startsWith('+') ? (inherit([themeFont], ['a:latin'], 'typeface') ?? '') : typeface
  const fontWidth = LETTER_WIDTHS.find(([pattern]) => pattern.test(font))?.[1] ?? 1
  const fill = shapes.map(findFill).find(Boolean)
  const prompt = readShapeText(shape)

  return [
    {
      type: type as Placeholder['type'],
      index: Number(findPlaceholderElement(shape)!.getAttribute('idx')) || 0,
      ...area,
      ...readParagraphStyle(levels),
      levelCount: Math.max(...lists.map(list => getChildren(list).filter(isLevelStyle).length)),
      isMoved: findChild(shape, 'spPr', 'a:xfrm') !== undefined,
      field: type === 'subTitle' ? 'subtitle' : FIELD_PROMPTS.find(([, pattern]) => pattern.test(prompt))?.[0],
      size: convertCentipoints(inherit(styles, [], 'sz')) || convertCentipoints('1800'),
      fill: fill && readOpaqueColor(fill, schemeColors),
      color: readFillColor(styles.map(style => findChild(style, 'a:solidFill')).find(Boolean), schemeColors),
      font: typeface.startsWith('+mn') ? undefined : typeface,
      letterWidth: fontWidth * (inherit(styles, [], 'cap') === 'all' ? CAPITALS_WIDTH : 1),
      needsOwnStyle,
    },
  ]
}

function findRelated({ related }: CopiedPart, kind: string): Element | undefined {
  return [...related.values()].find(part => part.kind === kind)?.root
}

function readLayout(layout: CopiedPart, master: CopiedPart): Omit<UserLayout, 'master' | 'slides'> {
  const themes = [findRelated(layout, 'themeOverride'), findChild(findRelated(master, 'theme'), 'a:themeElements')]
  const findInTheme = (name: string) => themes.map(theme => findChild(theme, name)).find(Boolean)
  const colorMap = findChild(layout.root, 'clrMapOvr', 'a:overrideClrMapping') ?? findChild(master.root, 'clrMap')
  const schemeColors = readSchemeColors(findInTheme('a:clrScheme'), colorMap)
  const context = { master: master.root, fontScheme: findInTheme('a:fontScheme'), schemeColors }

  const shapes = listPlaceholderShapes(layout.root)
  const select = (from: Element[], ...types: string[]) =>
    from.filter(shape => types.includes(getType(shape))).flatMap(shape => readPlaceholder(shape, context))
  const bodies = select(shapes, 'obj', 'body', 'subTitle')
  const fill = [layout, master].map(({ root }) => getChildren(findChild(root, 'cSld', 'bg'))[0]).find(Boolean)
  const listFixed = ({ root }: CopiedPart) => listFixedShapes(findChild(root, 'cSld', 'spTree'))
  const hidesMaster = ['0', 'false'].includes(layout.root.getAttribute('showMasterSp') ?? '')

  return {
    name: findChild(layout.root, 'cSld')?.getAttribute('name') || 'unnamed',
    path: layout.path,
    type: layout.root.getAttribute('type') ?? '',
    title: select(shapes, 'title', 'ctrTitle')[0],
    bodies,
    footer: select(shapes, 'ftr')[0],
    slideNumber: select(shapes, 'sldNum')[0],
    extras: shapes.filter(shape => !FOOTER_TYPES.includes(getType(shape))).length - bodies.length - 1,
    artwork: readArtwork((hidesMaster ? [layout] : [master, layout]).flatMap(listFixed), schemeColors),
    hasFixedText: listFixed(layout).some(readShapeText),
    masterBody: select(listPlaceholderShapes(master.root), 'body')[0],
    background: fill ? readFillColor(fill, schemeColors) : schemeColors.bg1,
    schemeColors,
    themeColors: readSchemeColors(findInTheme('a:clrScheme'), undefined),
    colorMap: Object.fromEntries(Array.from(colorMap?.attributes ?? [], ({ name, value }) => [name, value])),
  }
}

/**
 * Lists a master's layouts, in the order of PowerPoint's menu. A master without a theme has none.
 * `slidesByLayout` has the positions of the template's own slides, by their layout's path in the template.
 */
export function readLayouts(part: CopiedPart, slidesByLayout: Map<string, number[]>): UserLayout[] {
  const theme = findRelated(part, 'theme')
  const entries = theme ? findChildren(findChild(part.root, 'sldLayoutIdLst'), 'sldLayoutId') : []
  const layouts = entries.flatMap(entry => {
    const layout = part.related.get(getAttribute(entry, 'r:id')?.value ?? '')
    if (layout?.kind !== 'slideLayout') return []
    return { ...readLayout(layout, part), slides: slidesByLayout.get(layout.sourcePath) ?? [] }
  })

  // PowerPoint shows a master under its theme's name.
  const master: UserMaster = {
    name: theme?.getAttribute('name') || 'unnamed',
    slideCount: layouts.flatMap(({ slides }) => slides).length,
  }
  return layouts.map(layout => ({ ...layout, master }))
}
