/** Reads a template's layouts, with what their placeholders inherit from the master and the theme. */
import type { Box, Placeholder } from '../types.ts'
import type { CopiedPart } from './copy-masters.ts'
import type { SchemeColors } from './read-colors.ts'
import type { Layout, LayoutPlaceholder } from './types.ts'
import { findChild, findChildren, findDescendants, getAttribute, getChildren } from '../../converters/word/xml.ts'
import { EMU_PER_PIXEL, EMU_PER_POINT } from '../xml/text-xml.ts'
import { readFillColor, readSchemeColors } from './read-colors.ts'

export interface UserLayout extends Layout {
  masterPath: string
  /** Such as `secHead`. Many templates leave it out. */
  type: string
  /** The number of its placeholders for pictures, charts and the like. */
  extras: number
  /** The number of its lines, logos and other fixed shapes. */
  decorations: number
  /** Undefined for an image. */
  background?: string
  /** Where content goes if the layout has no body. */
  masterBody?: LayoutPlaceholder
}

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

function findPlaceholderElement(shape: Element): Element | undefined {
  return findChild(getChildren(shape)[0], 'nvPr', 'ph')
}

function isShape({ localName }: Element): boolean {
  return ['sp', 'pic', 'cxnSp', 'grpSp', 'graphicFrame'].includes(localName)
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
function readTextArea(shapes: Element[]): Box | undefined {
  const transform = shapes.map(shape => findChild(shape, 'spPr', 'a:xfrm')).find(Boolean)
  const isVertical = (inherit(shapes, ['txBody', 'a:bodyPr'], 'vert') ?? 'horz') !== 'horz'
  if (!transform || Number(transform.getAttribute('rot')) || isVertical) return undefined

  const read = (child: string, name: string) => Number(inherit([transform], [child], name)) / EMU_PER_PIXEL
  const [left = 0, top = 0, right = 0, bottom = 0] = Object.entries(DEFAULT_INSETS).map(
    ([name, inset]) => (Number(inherit(shapes, ['txBody', 'a:bodyPr'], name) ?? inset) || 0) / EMU_PER_PIXEL,
  )
  const x = read('a:off', 'x') + left
  const y = read('a:off', 'y') + top
  const width = read('a:ext', 'cx') - left - right
  const height = read('a:ext', 'cy') - top - bottom
  return width > 1 && Number.isFinite(x + y + width + height) ? { x, y, width, height: Math.max(1, height) } : undefined
}

function readPlaceholder(shape: Element, { master, fontScheme, schemeColors }: LayoutContext): LayoutPlaceholder[] {
  const type = getType(shape)
  const masterType = MASTER_TYPES[type] ?? type
  const inherited = listPlaceholderShapes(master).filter(other => getType(other) === masterType)
  // LibreOffice saves no styles to inherit. It formats the master's sample text, and its layouts may not match that.
  const needsOwnStyle = !findChild(master, 'txStyles')
  const shapes = needsOwnStyle ? [...inherited, shape] : [shape, ...inherited]
  const box = readTextArea(shapes)
  if (!box) return []

  const masterStyle = findChild(master, 'txStyles', `${FOOTER_TYPES.includes(type) ? 'other' : masterType}Style`)
  const lists = [...shapes.map(each => findChild(each, 'txBody', 'a:lstStyle')), masterStyle]
  const levels = lists.map(list => findChild(list, 'a:lvl1pPr'))
  const samples = needsOwnStyle ? shapes.flatMap(each => findDescendants(each, ['a:rPr', 'a:endParaRPr'])) : []
  const styles = [...levels.map(level => findChild(level, 'a:defRPr')), ...samples]

  const typeface = inherit(styles, ['a:latin'], 'typeface') ?? '+mn-lt'
  const themeFont = findChild(fontScheme, typeface.startsWith('+mj') ? 'a:majorFont' : 'a:minorFont')
  const font = typeface.startsWith('+') ? (inherit([themeFont], ['a:latin'], 'typeface') ?? '') : typeface
  const fontWidth = LETTER_WIDTHS.find(([pattern]) => pattern.test(font))?.[1] ?? 1
  const marker = levels.flatMap(getChildren).find(({ localName }) => /^bu(?:None|Char|Blip|AutoNum)$/.test(localName))

  return [
    {
      type: type as Placeholder['type'],
      index: Number(findPlaceholderElement(shape)!.getAttribute('idx')) || 0,
      box,
      size: (((Number(inherit(styles, [], 'sz')) || 1800) / 100) * EMU_PER_POINT) / EMU_PER_PIXEL,
      color: readFillColor(styles.map(style => findChild(style, 'a:solidFill')).find(Boolean), schemeColors),
      font: typeface.startsWith('+mn') ? undefined : typeface,
      letterWidth: fontWidth * (inherit(styles, [], 'cap') === 'all' ? CAPITALS_WIDTH : 1),
      hasBullets: marker && marker.localName !== 'buNone',
      needsOwnStyle,
    },
  ]
}

function findRelated({ related }: CopiedPart, kind: string): Element | undefined {
  return [...related.values()].find(part => part.kind === kind)?.root
}

function readLayout(layout: CopiedPart, master: CopiedPart): UserLayout {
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

  return {
    name: findChild(layout.root, 'cSld')?.getAttribute('name') || 'unnamed',
    path: layout.path,
    masterPath: master.path,
    type: layout.root.getAttribute('type') ?? '',
    title: select(shapes, 'title', 'ctrTitle')[0],
    bodies,
    footer: select(shapes, 'ftr')[0],
    slideNumber: select(shapes, 'sldNum')[0],
    extras: shapes.filter(shape => !FOOTER_TYPES.includes(getType(shape))).length - bodies.length - 1,
    decorations: getChildren(findChild(layout.root, 'cSld', 'spTree')).filter(isShape).length - shapes.length,
    masterBody: select(listPlaceholderShapes(master.root), 'body')[0],
    background: fill ? readFillColor(fill, schemeColors) : schemeColors.bg1,
    schemeColors,
  }
}

/** Lists a master's layouts, in the order of PowerPoint's menu. A master without a theme has none. */
export function readLayouts(master: CopiedPart): UserLayout[] {
  const entries = findRelated(master, 'theme')
    ? findChildren(findChild(master.root, 'sldLayoutIdLst'), 'sldLayoutId')
    : []
  return entries.flatMap(entry => {
    const layout = master.related.get(getAttribute(entry, 'r:id')?.value ?? '')
    return layout?.kind === 'slideLayout' ? readLayout(layout, master) : []
  })
}
