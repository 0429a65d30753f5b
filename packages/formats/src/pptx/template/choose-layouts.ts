/** Chooses among a template's layouts by their placeholders, because their names vary and are translated. */
import type { Box } from '../types.ts'
import type { UserLayout } from './read-layouts.ts'
import type { LayoutPlaceholder, LayoutType } from './types.ts'
import { containsBox, inflateBox, intersectBoxes } from '../boxes.ts'

export type ChosenLayouts = Record<LayoutType, UserLayout> & {
  /** Where content goes, whichever layout a slide has. */
  content: LayoutPlaceholder
}

/** A smaller placeholder, as a share of the slide, is for a subtitle or a source. */
const MIN_BODY_AREA = 0.12
const AMPLE_BODY_AREA = 0.5
const RE_SECTION = /section|divider|chapter|abschnitt|kapitel|chapitre|sección|sezione/i

function getArea({ width, height }: Box): number {
  return width * height
}

/** Returns the layout with the highest positive score, and the first of equals. */
function findBest(layouts: UserLayout[], score: (layout: UserLayout) => number): UserLayout | undefined {
  return layouts.filter(layout => score(layout) > 0).toSorted((a, b) => score(b) - score(a))[0]
}

function isCover({ type, title, bodies }: UserLayout): boolean {
  return type === 'title' || title?.type === 'ctrTitle' || bodies.some(body => body.type === 'subTitle')
}

/** Slides that alternate between two layouts must seem to have the same one. */
function looksAlike(a: UserLayout, b: UserLayout): boolean {
  const hasSameTitle = containsBox(inflateBox(a.title!.box, 8), b.title!.box) && a.title!.color === b.title!.color
  const hasSameBackground = a.masterPath === b.masterPath && a.background === b.background
  return hasSameTitle && hasSameBackground && a.decorations === b.decorations && b.extras === 0
}

function isBesideTitle({ box }: LayoutPlaceholder, title: LayoutPlaceholder): boolean {
  const overlap = intersectBoxes(box, title.box)
  return !overlap || getArea(overlap) < getArea(title.box) / 3
}

/** Returns the area below the title, for a template that has no placeholder for content. */
function createContentArea({ title, masterBody }: UserLayout, slide: Box): LayoutPlaceholder {
  const y = title!.box.y + title!.box.height + 12
  const box = { x: slide.width * 0.06, y, width: slide.width * 0.88, height: slide.height * 0.9 - y }
  return masterBody && isBesideTitle(masterBody, title!)
    ? masterBody
    : { type: 'obj', index: 1, box, size: slide.width / 40 }
}

/** Returns undefined unless a layout has a title, and room for content. */
export function chooseLayouts(all: UserLayout[], slide: Box): ChosenLayouts | undefined {
  const getShare = ({ box }: LayoutPlaceholder) => getArea(box) / getArea(slide)
  const titled = all
    .filter(({ title }) => title)
    .map(layout => ({ ...layout, bodies: layout.bodies.toSorted((a, b) => getShare(b) - getShare(a)) }))
  const ordinary = titled
    .filter(
      layout =>
        layout.type !== 'secHead' &&
        (!isCover(layout) || layout.type === 'obj' || getShare(layout.bodies[0] ?? layout.title!) > 0.35),
    )
    .map(layout => ({
      ...layout,
      bodies: layout.bodies.filter(body => getShare(body) > MIN_BODY_AREA && isBesideTitle(body, layout.title!)),
    }))

  const obj = findBest(ordinary, layout => {
    const { type, bodies, extras } = layout
    const body = bodies[0] ?? createContentArea(layout, slide)
    const isPlain = bodies.length === 1 && extras === 0 && getShare(body) > 0.3
    if (!isPlain) return bodies.length > 0 || extras === 0 ? getShare(body) : 0

    // Several masters may have such a layout. One with artwork for a cover leaves less room.
    return 2 + Number(type === 'obj') + Number(body.type === 'obj') + Math.min(getShare(body), AMPLE_BODY_AREA)
  })
  if (!obj) return undefined

  const content = obj.bodies[0] ?? createContentArea(obj, slide)
  if (getShare(content) < MIN_BODY_AREA) return undefined

  const siblings = ordinary.filter(layout => looksAlike(obj, layout))
  const cover = findBest(
    titled,
    layout => Number(isCover(layout)) * (3 + Number(layout.type === 'title') - Math.sign(layout.extras)),
  )
  const section = findBest(titled, ({ type, name }) => Number(type === 'secHead') + Number(RE_SECTION.test(name)))
  const twoObj = siblings.find(({ bodies }) => bodies.length === 2)
  const titleOnly = siblings.find(({ type }) => type === 'titleOnly') ?? obj
  const withSubtitleFirst = ({ bodies, ...layout }: UserLayout) => ({
    ...layout,
    bodies: bodies.toSorted((a, b) => Number(b.type === 'subTitle') - Number(a.type === 'subTitle')),
  })

  return {
    title: withSubtitleFirst(cover ?? section ?? obj),
    secHead: withSubtitleFirst(section ?? cover ?? obj),
    obj: { ...obj, bodies: obj.bodies.slice(0, 1) },
    twoObj: twoObj ? { ...twoObj, bodies: twoObj.bodies.toSorted((a, b) => a.box.x - b.box.x) } : obj,
    titleOnly,
    blank: titleOnly,
    content,
  }
}
