/** Podium's own look, in PowerPoint's standard layouts. Shapes stay where the slides have them. */
import type { Box, ImageShape, PptxDeck, PptxSlide, Shape } from '../types.ts'
import type { PartContext } from '../xml/part-context.ts'
import type { ArrangedSlide, Layout, LayoutPlaceholder, LayoutType, Template } from './types.ts'
import { addShapePart } from '../add-shape-part.ts'
import { intersectBoxes } from '../boxes.ts'
import { addPart, createPackage, FIRST_MASTER_ID, NAMESPACES } from '../pptx-package.ts'
import { renderPlaceholderProperties, renderShape, renderShapeTree } from '../xml/shape-xml.ts'
import { renderFill, renderParagraphs, toEmu, toFontSize } from '../xml/text-xml.ts'
import {
  COLOR_MAP,
  COLOR_MAP_XML,
  listSchemeColors,
  listThemeColors,
  renderLevelStyle,
  renderTheme,
} from '../xml/theme-xml.ts'
import { renderOutline } from '../xml/vector-xml.ts'
import { assignPlaceholders, createSlideNumber, getLayoutType, listTexts } from './assign-placeholders.ts'

const MASTER_PATH = 'ppt/slideMasters/slideMaster1.xml'
const THEME_PATH = 'ppt/theme/theme1.xml'
/** The size of each list level, relative to the first. */
export const LEVEL_SCALES = [1, 0.85, 0.75, 0.7, 0.7]
const LEVEL_INDENT = 32

const createBand = (y: number, height: number): Box => ({ x: 56, y, width: 868, height })

const TITLE: LayoutPlaceholder = { type: 'title', index: 0, box: createBand(44, 64), size: 34 }
const CONTENT: LayoutPlaceholder = { type: 'obj', index: 1, box: createBand(120, 380), size: 26, hasBullets: true }
const LARGE_TITLE: LayoutPlaceholder = { ...TITLE, box: createBand(120, 260), size: 56 }
const SUBTITLE: LayoutPlaceholder = { type: 'subTitle', index: 1, box: createBand(396, 100), size: 24 }
const COLUMNS = [56, 506].map((x, index) => ({ ...CONTENT, index: index + 1, box: { ...CONTENT.box, x, width: 418 } }))
const SLIDE_NUMBER: LayoutPlaceholder = {
  type: 'sldNum',
  index: 12,
  box: { x: 864, y: 520, width: 60, height: 20 },
  size: 14,
}

/** In PowerPoint's order. It matches layouts by type when the user applies another theme. */
const LAYOUTS: Record<LayoutType, Pick<Layout, 'name' | 'title' | 'bodies'>> = {
  title: { name: 'Title Slide', title: { ...LARGE_TITLE, type: 'ctrTitle' }, bodies: [SUBTITLE] },
  obj: { name: 'Title and Content', title: TITLE, bodies: [CONTENT] },
  secHead: { name: 'Section Header', title: LARGE_TITLE, bodies: [{ ...SUBTITLE, type: 'body' }] },
  twoObj: { name: 'Two Content', title: TITLE, bodies: COLUMNS },
  titleOnly: { name: 'Title Only', title: TITLE, bodies: [] },
  blank: { name: 'Blank', bodies: [] },
}

interface BuiltInLayout extends Layout {
  type: LayoutType
  /** A cover or a divider has colours of its own. */
  colors?: { background: string; text?: string }
}

/** Renders an empty placeholder. Text that the user types shrinks until it fits. */
function renderPlaceholder(placeholder: LayoutPlaceholder, context: PartContext, color?: string): string {
  const { box, size, index, hasBullets } = placeholder
  const anchor = size === LARGE_TITLE.size ? 'b' : 't'
  const style = `<a:defRPr sz="${toFontSize(size)}">${color ? renderFill(color, context) : ''}</a:defRPr>`
  const levels = hasBullets ? '' : `<a:lvl1pPr marL="0" indent="0"><a:buNone/>${style}</a:lvl1pPr>`
  const prompt = { text: `Click to add ${index === 0 ? 'a title' : 'text'}` }

  return (
    `<p:sp>${renderPlaceholderProperties(context.createShapeId(), placeholder)}` +
    `<p:spPr>${renderOutline({ box, geometry: { type: 'rect' } })}</p:spPr><p:txBody>` +
    `<a:bodyPr lIns="0" tIns="0" rIns="0" bIns="0" anchor="${anchor}"><a:normAutofit/></a:bodyPr>` +
    `<a:lstStyle>${levels}</a:lstStyle>${renderParagraphs([{ runs: [prompt], marker: { type: 'inherited' } }], context)}` +
    '</p:txBody></p:sp>'
  )
}

function renderNumberPlaceholder(context: PartContext, color = context.schemeColors.tx2!): string {
  return renderShape(createSlideNumber({ ...SLIDE_NUMBER, color }, '‹#›', { slideNumber: SLIDE_NUMBER }), context)
}

function renderTextStyles(): string {
  const bodyLevels = LEVEL_SCALES.map((scale, level) =>
    renderLevelStyle(level + 1, {
      size: toFontSize(CONTENT.size * scale),
      attributes: `marL="${toEmu(LEVEL_INDENT * (level + 1))}" indent="${toEmu(-LEVEL_INDENT)}"`,
      marker:
        '<a:spcBef><a:spcPts val="1000"/></a:spcBef><a:buClr><a:schemeClr val="accent1"/></a:buClr>' +
        '<a:buFont typeface="Arial"/><a:buChar char="•"/>',
    }),
  )
  return (
    `<p:txStyles><p:titleStyle>${renderLevelStyle(1, { font: 'mj', size: toFontSize(TITLE.size) })}</p:titleStyle>` +
    `<p:bodyStyle>${bodyLevels.join('')}</p:bodyStyle><p:otherStyle>${renderLevelStyle(1)}</p:otherStyle></p:txStyles>`
  )
}

function renderMaster(layouts: Layout[], logo: ImageShape | undefined, context: PartContext): string {
  context.addRelationship('theme', THEME_PATH)
  const layoutIds = layouts.map(
    ({ path }, index) =>
      `<p:sldLayoutId id="${FIRST_MASTER_ID + 1 + index}" r:id="${context.addRelationship('slideLayout', path)}"/>`,
  )
  const shapes = [
    renderPlaceholder(TITLE, context),
    renderPlaceholder({ ...CONTENT, type: 'body' }, context),
    renderNumberPlaceholder(context),
    logo ? renderShape(logo, context) : '',
  ]

  return (
    `<p:sldMaster ${NAMESPACES}>${renderShapeTree(shapes, { fill: renderFill(context.schemeColors.bg1, context) })}` +
    `${COLOR_MAP_XML}<p:sldLayoutIdLst>${layoutIds.join('')}</p:sldLayoutIdLst>${renderTextStyles()}</p:sldMaster>`
  )
}

function renderLayout({ type, name, title, bodies, colors }: BuiltInLayout, context: PartContext): string {
  context.addRelationship('slideMaster', MASTER_PATH)
  const placeholders = [title ?? [], bodies].flat()
  const shapes = [
    ...placeholders.map(placeholder => renderPlaceholder(placeholder, context, colors?.text)),
    renderNumberPlaceholder(context, colors?.text),
  ]
  const tree = renderShapeTree(shapes, { name, fill: colors && renderFill(colors.background, context) })

  return `<p:sldLayout ${NAMESPACES} type="${type}" preserve="1" showMasterSp="${colors ? 0 : 1}">${tree}</p:sldLayout>`
}

/** Takes a layout's colours from the first slide that has nothing else behind its title. */
function findColors(type: LayoutType, slides: PptxSlide<Shape>[]): BuiltInLayout['colors'] {
  if (type !== 'title' && type !== 'secHead') return undefined

  const sample = slides.find(
    slide =>
      getLayoutType(slide) === type &&
      !slide.backdrop &&
      !slide.shapes.some(shape => shape.type === 'vector' && shape.isDecoration && shape.box.height > TITLE.box.height),
  )
  const text = sample && listTexts(sample.shapes, 'title')[0]?.paragraphs[0]?.runs[0]?.color
  return sample && { background: sample.background, text }
}

function findLogo({ shapes }: PptxSlide<Shape>): ImageShape | undefined {
  return shapes.filter(shape => shape.type === 'image').find(({ role }) => role === 'logo')
}

function isSameLogo(a: ImageShape, b: ImageShape): boolean {
  return a.box.x === b.box.x && a.box.y === b.box.y && a.image.bytes.join() === b.image.bytes.join()
}

/** A master's shapes are behind all those of a slide. */
function wouldCover(shape: Shape, logo: ImageShape): boolean {
  const isTransparent = shape.type === 'text' && !shape.fill
  return !isTransparent && intersectBoxes(shape.box, logo.box) !== undefined
}

/** The master gets the logo of a plain slide, so that new slides have it too. */
function findMasterLogo(slides: PptxSlide<Shape>[], background: string): ImageShape | undefined {
  const ordinary = slides.filter(slide => slide.kind === 'content' && slide.background === background)
  const plain = ordinary.find(({ shapes }) => !shapes.some(shape => shape.type === 'vector' && shape.isDecoration))
  return plain && findLogo(plain)
}

export function createBuiltInTemplate({ theme, language }: PptxDeck, slides: PptxSlide<Shape>[]): Template {
  const style = { schemeColors: listSchemeColors(theme), language }
  const masterLogo = findMasterLogo(slides, theme.background)
  const layouts = (Object.keys(LAYOUTS) as LayoutType[]).map((type, index) => ({
    ...LAYOUTS[type],
    type,
    path: `ppt/slideLayouts/slideLayout${index + 1}.xml`,
    slideNumber: SLIDE_NUMBER,
    schemeColors: style.schemeColors,
    themeColors: listThemeColors(theme),
    colorMap: COLOR_MAP,
    colors: findColors(type, slides),
  }))

  const parts = createPackage()
  addPart(parts, THEME_PATH, 'theme', () => renderTheme(theme))
  addShapePart(parts, MASTER_PATH, 'slideMaster', style, context => renderMaster(layouts, masterLogo, context))
  for (const layout of layouts)
    addShapePart(parts, layout.path, 'slideLayout', style, context => renderLayout(layout, context))

  function arrangeSlide(slide: PptxSlide<Shape>, index: number): ArrangedSlide {
    const layout = layouts.find(({ type }) => type === getLayoutType(slide))!
    const logo = findLogo(slide)
    const content = slide.shapes.filter(shape => shape !== logo)
    const isMasterLogo = logo && masterLogo && !layout.colors && isSameLogo(logo, masterLogo)
    const inheritsLogo = isMasterLogo && !content.some(shape => wouldCover(shape, logo))

    const shapes = assignPlaceholders(content, layout)
    if (logo && !inheritsLogo) shapes.push(logo)
    if (slide.slideNumber) shapes.push(createSlideNumber(slide.slideNumber, `${index + 1}`, layout))

    // An inherited background lets another theme replace it.
    const color = slide.background === (layout.colors ?? theme).background ? undefined : slide.background
    const background = slide.backdrop ? ({ format: 'png', bytes: slide.backdrop } as const) : color
    return { ...slide, layout, shapes, background, hidesMasterShapes: masterLogo && !inheritsLogo }
  }

  return {
    parts,
    masters: [{ id: FIRST_MASTER_ID, path: MASTER_PATH }],
    size: { width: 12_192_000, height: 6_858_000 },
    arrange: slides => slides.map(arrangeSlide),
  }
}
