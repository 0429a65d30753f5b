/** Chooses among a template's layouts by their use and their placeholders, because their names vary and are translated. */
import type { Box } from '../types.ts'
import type { LayoutPlaceholder, LayoutType, UserLayout } from './types.ts'
import { containsBox, getArea, getCenter, inflateBox, intersectBoxes } from '../boxes.ts'
import { avoidArtwork } from './avoid-artwork.ts'

export type ChosenLayouts = Record<LayoutType, TitledLayout> & {
  /** Where content goes, whichever layout a slide has. */
  content: LayoutPlaceholder
}

export interface TitledLayout extends UserLayout {
  title: LayoutPlaceholder
}

/** As shares of the slide. A placeholder below the minimum is for a subtitle or a source. */
const MIN_BODY_AREA = 0.12
const MAIN_BODY_AREA = 0.3
const AMPLE_BODY_AREA = 0.5
const RE_SECTION = /section|divider|chapter|abschnitt|kapitel|chapitre|sección|sezione|seção|раздел|节标题|セクション/i

/** Returns the first of the best layouts. Each criterion decides only between those that the earlier ones find equal. */
function findBest(layouts: TitledLayout[], listCriteria: (layout: TitledLayout) => (number | boolean)[]) {
  const compare = (a: number[], b: number[]) => b.map((value, index) => value - (a[index] ?? 0)).find(Boolean) ?? 0
  const rated = layouts.map(layout => ({ layout, criteria: listCriteria(layout).map(Number) }))
  return rated.toSorted((a, b) => compare(a.criteria, b.criteria)).at(0)?.layout
}

function getShare({ box }: LayoutPlaceholder, page: Box): number {
  return getArea(box) / getArea(page)
}

function hasArtwork({ artwork, background }: UserLayout): boolean {
  return artwork.length > 0 || background === undefined
}

function isMarkedAsCover({ type, title }: TitledLayout): boolean {
  return type === 'title' || title.type === 'ctrTitle'
}

/** A layout for content may have a subtitle too. */
function isCover(layout: TitledLayout, page: Box): boolean {
  const hasSubtitle = layout.bodies.some(({ type }) => type === 'subTitle')
  return isMarkedAsCover(layout) || (hasSubtitle && !hasRoomForContent(layout, page))
}

function hasRoomForContent({ type, bodies }: TitledLayout, page: Box): boolean {
  return type === 'obj' || bodies.some(body => getShare(body, page) > 0.35)
}

function isSection({ type, name }: UserLayout): boolean {
  return type === 'secHead' || RE_SECTION.test(name)
}

/** A cover or a divider has a wide title around the middle of the slide, and no room for content. */
function hasTitleSlideShape({ title, bodies, extras }: TitledLayout, page: Box): boolean {
  const [, middle] = getCenter(title.box)
  const isProminent = middle > page.height * 0.25 && middle < page.height * 0.75 && title.box.width > page.width / 3
  const contents = bodies.filter(({ type }) => type !== 'subTitle')
  return isProminent && extras === 0 && contents.every(body => getShare(body, page) < MAIN_BODY_AREA)
}

/** Slides that alternate between two layouts must seem to have the same one. */
function looksAlike(a: TitledLayout, b: TitledLayout): boolean {
  const hasSameTitle = containsBox(inflateBox(a.title.box, 8), b.title.box) && a.title.color === b.title.color
  const hasSameBackground = a.master === b.master && a.background === b.background
  return hasSameTitle && hasSameBackground && a.artwork.length === b.artwork.length && b.extras === 0
}

function isBesideTitle({ box }: LayoutPlaceholder, title: LayoutPlaceholder): boolean {
  const overlap = intersectBoxes(box, title.box)
  return !overlap || getArea(overlap) < getArea(title.box) / 3
}

/** A layout without a placeholder for content gets the master's, or the area below the title. */
function findContentArea({ title, bodies: [body], masterBody }: TitledLayout, page: Box): LayoutPlaceholder {
  if (body) return body
  if (masterBody && isBesideTitle(masterBody, title)) return masterBody

  const y = title.box.y + title.box.height + 12
  const box = { x: page.width * 0.06, y, width: page.width * 0.88, height: page.height * 0.9 - y }
  return { type: 'obj', index: 1, box, size: page.width / 40 }
}

/** Lists the layouts that have room for content, with only their large placeholders. */
function listContentLayouts(layouts: TitledLayout[], page: Box): TitledLayout[] {
  return layouts
    .filter(layout => layout.type !== 'secHead' && (!isCover(layout, page) || hasRoomForContent(layout, page)))
    .map(layout => ({
      ...layout,
      bodies: layout.bodies.filter(body => getShare(body, page) > MIN_BODY_AREA && isBesideTitle(body, layout.title)),
    }))
    .filter(layout => layout.bodies.length > 0 || layout.extras === 0)
    .filter(layout => getShare(findContentArea(layout, page), page) >= MIN_BODY_AREA)
}

function isPlainContent({ bodies, extras }: TitledLayout, page: Box): boolean {
  return bodies.length === 1 && extras === 0 && bodies.every(body => getShare(body, page) > MAIN_BODY_AREA)
}

function chooseContent(layouts: TitledLayout[], page: Box): TitledLayout | undefined {
  return findBest(layouts, layout => {
    const { type, title, bodies, master, slides } = layout
    const area = findContentArea(layout, page)
    const share = getShare(area, page)
    const isCaptioned = title.box.y > getCenter(area.box)[1]

    return [
      share > MAIN_BODY_AREA && !isCaptioned && !hasTitleSlideShape(layout, page),
      // Google Slides exports its plain default master along with the branded one.
      master.slideCount > 0 || hasArtwork(layout),
      isPlainContent(layout, page),
      master.slideCount,
      getCenter(title.box)[1] < area.box.y,
      slides.length,
      hasArtwork(layout),
      type === 'obj' || type === 'tx',
      // An agenda has the same placeholders, but moves its title.
      !title.isMoved,
      bodies[0]?.type === 'obj',
      Math.min(share, AMPLE_BODY_AREA),
    ]
  })
}

function chooseCover(layouts: TitledLayout[], content: TitledLayout, page: Box): TitledLayout | undefined {
  const isFirstSlide = (layout: TitledLayout) => layout.slides.includes(0)
  const covers = layouts.filter(
    layout => isCover(layout, page) || (isFirstSlide(layout) && hasTitleSlideShape(layout, page)),
  )

  return findBest(covers, layout => [
    !isSection(layout),
    layout.extras === 0,
    isFirstSlide(layout),
    isMarkedAsCover(layout),
    layout.slides.length > 0,
    layout.master === content.master,
    layout.type === 'title',
  ])
}

function chooseSection(layouts: TitledLayout[], content: TitledLayout, page: Box): TitledLayout | undefined {
  // Closing slides and quotations have a divider's shape too, but with fixed text or a small title.
  const looksLikeSection = (layout: TitledLayout) =>
    hasTitleSlideShape(layout, page) &&
    !isMarkedAsCover(layout) &&
    layout.title.size >= content.title.size * 0.9 &&
    !layout.hasFixedText

  return findBest(
    layouts.filter(layout => isSection(layout) || looksLikeSection(layout)),
    layout => [
      layout.master.slideCount > 0,
      layout.type === 'secHead',
      isSection(layout),
      layout.slides.length > 0,
      layout.master === content.master,
    ],
  )
}

/** Returns undefined unless a layout has a title, and room for content. */
export function chooseLayouts(all: UserLayout[], page: Box): ChosenLayouts | undefined {
  const titled = all.flatMap(({ title, bodies, ...layout }) =>
    title ? { ...layout, title, bodies: bodies.toSorted((a, b) => getArea(b.box) - getArea(a.box)) } : [],
  )
  const ordinary = listContentLayouts(titled, page)
  const obj = chooseContent(ordinary, page)
  if (!obj) return undefined

  // Covers and dividers may have masters of their own. An unused one that also has content layouts is another design.
  const designs = new Set(ordinary.filter(layout => isPlainContent(layout, page)).map(({ master }) => master))
  const related = titled.filter(({ master }) => master === obj.master || master.slideCount > 0 || !designs.has(master))
  const cover = chooseCover(related, obj, page)
  const others = related.filter(layout => layout !== cover)
  const section = chooseSection(others, obj, page)
  const fallback = cover ?? section ?? chooseCover(titled.filter(hasArtwork), obj, page) ?? obj

  const siblings = ordinary.filter(layout => looksAlike(obj, layout))
  const twoObj = siblings.find(({ bodies }) => bodies.length === 2)
  const titleOnly = siblings.find(({ type }) => type === 'titleOnly') ?? obj
  const area = findContentArea(obj, page)

  return {
    title: fallback,
    secHead: section ?? fallback,
    obj: { ...obj, bodies: obj.bodies.slice(0, 1) },
    twoObj: twoObj ? { ...twoObj, bodies: twoObj.bodies.toSorted((a, b) => a.box.x - b.box.x) } : obj,
    titleOnly,
    blank: titleOnly,
    content: { ...area, box: avoidArtwork(obj, area.box) },
  }
}
