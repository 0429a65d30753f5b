/** Gives each passage the diagrams and captions of its slide. One without a slide keeps the article's. */
import type { ReadingPassage, ReadingView } from '#compiler'
import type { DeckFigures, SlideDiagram, SlideFigures } from './read-slide-figures.ts'
import { isDeepStrictEqual } from 'node:util'
import { parseDrawing } from '#client/pictures'
import { toRouteAlias } from '#compiler'
import { listCaptionIds } from '#compiler/inputs'
import { findIllustrationFile } from '../illustration-files.ts'
import { createFigurePassage } from './figure-passage.ts'
import { replaceCaptionList } from './shown-captions.ts'

const RE_PART_NUMBER = /-\d+$/
const NO_DIAGRAM = { diagram: undefined, steps: undefined, highlight: undefined, numbered: undefined }

/** A long section continues on `alias-2`, unless that is another section. */
function listOwnSlides(id: string, { slides }: DeckFigures, sections: ReadonlySet<string>): SlideFigures[] {
  const alias = toRouteAlias(id)
  const first = slides.get(alias)
  const parts = [...slides].filter(([name]) => !sections.has(name) && name.replace(RE_PART_NUMBER, '') === alias)
  return first ? [first, ...parts.map(([, slide]) => slide)] : []
}

function followDrawingCaptions(passage: ReadingPassage, slides: readonly SlideFigures[]): ReadingPassage {
  let { bodyHtml } = passage

  const figures = passage.figures?.map((figure, index, all) => {
    const occurrence = all.slice(0, index).filter(({ name, captions }) => captions && name === figure.name).length
    const captions = slides.map(({ drawingCaptions }) => drawingCaptions.get(figure.name)).filter(Boolean)[occurrence]
    if (!captions || !figure.captions) return figure

    bodyHtml = replaceCaptionList(bodyHtml, figure.captions, captions)
    return { ...figure, captions }
  })
  return { ...passage, bodyHtml, figures }
}

function followCaptions(passage: ReadingPassage, captions: string[] | undefined): ReadingPassage {
  if (!captions) return passage
  return { ...passage, captions, bodyHtml: replaceCaptionList(passage.bodyHtml, passage.captions ?? [], captions) }
}

/** The captions of another of Podium's illustrations don't fit the passage's picture. */
function hasCaptionsFor({ config }: ReadingPassage, { captions, captionIds, components }: SlideFigures): boolean {
  if (!captions) return false

  const [id] = listCaptionIds(config)
  return id === undefined || captionIds.includes(id) || !components.some(name => findIllustrationFile(name))
}

/** Returns undefined for a named diagram. */
function parseEditedDiagram({ diagram }: SlideDiagram, { svgs }: DeckFigures): ReturnType<typeof parseDrawing> {
  return parseDrawing(svgs.get(diagram)?.wide ?? '')
}

/** The article's list of steps doesn't caption a diagram with more or fewer steps, or with its own captions. */
function fitsCaptions(diagram: SlideDiagram, { config }: ReadingPassage, deck: DeckFigures): boolean {
  const drawing = parseEditedDiagram(diagram, deck)
  if (drawing?.captions?.steps.some(({ words }) => words)) return false
  return (diagram.steps ?? drawing?.steps)?.length === config.steps?.length
}

/** Returns the diagram that takes the place of the passage's own picture. */
function findOwnDiagram(
  passage: ReadingPassage,
  slides: readonly SlideFigures[],
  deck: DeckFigures,
): SlideDiagram | undefined {
  const { diagram: name, component, scene } = passage.config
  const diagrams = slides.flatMap(slide => slide.diagrams)

  if (name === undefined) {
    const hasComponent = slides.some(({ components }) => components.some(tag => tag !== 'Diagram'))
    return (component ?? scene) && !hasComponent ? diagrams[0] : undefined
  }
  return (
    diagrams.find(({ diagram }) => diagram === name) ??
    diagrams.find(diagram => parseEditedDiagram(diagram, deck)?.steps.length) ??
    diagrams[0]
  )
}

function followDiagram(passage: ReadingPassage, own: SlideDiagram | undefined): ReadingPassage {
  const { config } = passage
  if (own) return { ...passage, config: { ...config, component: undefined, scene: undefined, ...own } }
  return config.diagram ? { ...passage, config: { ...config, ...NO_DIAGRAM } } : passage
}

/** Returns the passage, and one for each further diagram of its slides. */
function followOwnSlides(passage: ReadingPassage, slides: SlideFigures[], deck: DeckFigures): ReadingPassage[] {
  const own = findOwnDiagram(passage, slides, deck)
  const { captions } = slides.find(slide => (own ? slide.diagrams.includes(own) : hasCaptionsFor(passage, slide))) ?? {}

  const captioned = followCaptions(followDrawingCaptions(passage, slides), captions)
  const isUncaptioned = own && !captions && !fitsCaptions(own, passage, deck)
  const followed = followDiagram(isUncaptioned ? { ...captioned, captions: undefined } : captioned, own)

  // Without `%% captions`, the slide's captions belong to its other picture.
  const added = slides.flatMap(slide =>
    slide.diagrams
      .filter(diagram => !isDeepStrictEqual(diagram, own))
      .map(config => ({ config, captions: parseEditedDiagram(config, deck)?.captions && slide.captions })),
  )
  const figures = added.map((figure, index) => ({
    ...createFigurePassage(passage, `diagram-${index + 1}`, passage.title),
    ...figure,
  }))
  return [followed, ...figures]
}

export function followSlides({ passages }: ReadingView, deck: DeckFigures): ReadingPassage[] {
  const sections = new Set(passages.map(({ id }) => toRouteAlias(id)))

  return passages.flatMap(passage => {
    const slides = listOwnSlides(passage.id, deck, sections)
    return slides.length > 0 ? followOwnSlides(passage, slides, deck) : passage
  })
}
