/** Reads what the visible slides of a hand-edited deck show: their diagrams and their captions. */
import type { SourceSlideInfo } from '@slidev/types'
import type { Tag } from '../deck/tags/parse-tags.ts'
import type { DiagramProps } from '../slidev/fences/directives.ts'
import type { FenceContext } from '../slidev/fences/restore-fences.ts'
import type { SvgFrame } from './page-picture.ts'
import { basename } from 'node:path'
import { parseDocument } from 'yaml'
import { parseCaptions } from '#client/pictures'
import { getAddedSlideId } from '../deck/merge/describe-edits.ts'
import { renderArticleDiagrams } from '../deck/render-diagrams.ts'
import { extractTemplate } from '../deck/tags/extract-template.ts'
import { parseTags } from '../deck/tags/parse-tags.ts'
import { formatProblem, parseProblem } from '../log/format-problems.ts'
import { logProgress } from '../log/log.ts'
import { replaceRedrawnPictures } from '../migrations/replace-redrawn-pictures.ts'
import { findNamedDiagram } from '../named-diagrams.ts'
import { formatDiagramTag, readProps } from '../slidev/fences/directives.ts'
import { findFences, replaceFences } from '../slidev/fences/find-fences.ts'
import { findNamedTag } from '../slidev/fences/named-fences.ts'
import { createFenceContext, readPublicSource } from '../slidev/fences/restore-fences.ts'
import { parseDeck } from '../slidev/parse-deck.ts'
import { readCaptionIds } from '../slidev/read-component-tags.ts'
import { loadArticleDiagrams } from './article-diagrams.ts'
import { createAliasLister } from './index-slides.ts'
import { inheritPortraitRows } from './inherit-portrait-rows.ts'

export interface SlideDiagram extends DiagramProps {
  diagram: string
}

export interface SlideFigures {
  /** Its Mermaid blocks and named diagrams, without the pictures in the article's text. */
  diagrams: SlideDiagram[]
  /** The names of its components. */
  components: string[]
  /** The IDs that their captions can have. */
  captionIds: string[]
  captions?: string[]
  /** A drawing has its captions in its tag. By the drawing's name. */
  drawingCaptions: Map<string, string[]>
}

export interface DeckFigures {
  /** By route alias. */
  slides: Map<string, SlideFigures>
  /** The edited Mermaid blocks, by name. */
  svgs: Map<string, SvgFrame>
}

const FALLBACK = 'left out of the reading view and the handout'
const RE_BINDING = /^[^=]*=\s*.|.$/g

function findAttribute({ attributes }: Tag, name: string): Tag['attributes'][number] | undefined {
  return attributes.find(attribute => attribute.name === name)
}

/** YAML reads an array literal with either kind of quotes, and evaluates nothing. */
function readList(tag: Tag, name: string): unknown[] | undefined {
  const list: unknown = parseDocument(findAttribute(tag, name)?.source.replace(RE_BINDING, '') ?? '').toJS()
  return Array.isArray(list) ? list : undefined
}

function readFigures(markdown: string, captions: unknown, isDiagram: (name: string) => boolean): SlideFigures {
  const tags = parseTags(extractTemplate(markdown)).filter(({ isComponent }) => isComponent)
  const diagrams: SlideDiagram[] = []
  const drawingCaptions = new Map<string, string[]>()

  for (const tag of tags.filter(({ name, mayBeHidden }) => name === 'Diagram' && !mayBeHidden)) {
    const name = findAttribute(tag, 'name')?.value ?? ''
    const lines = findAttribute(tag, 'captions')?.value?.split('\n')
    if (lines) drawingCaptions.set(name, lines)
    if (!isDiagram(name)) continue

    diagrams.push({
      diagram: name,
      steps: readList(tag, 'steps')?.map(ids => [ids].flat().map(String)),
      highlight: readList(tag, 'highlight')?.map(String),
      numbered: findAttribute(tag, 'numbered') && true,
    })
  }
  return {
    diagrams,
    drawingCaptions,
    components: tags.map(({ name }) => name),
    captionIds: tags.flatMap(({ source }) => readCaptionIds(source)),
    captions: parseCaptions(captions),
  }
}

/** Lists the fences that have no committed SVG, with their 1-based lines in the deck. */
function listEditedFences(
  { raw, content, start }: SourceSlideInfo,
  context: FenceContext,
): { source: string; line: number }[] {
  const firstLine = start + raw.slice(0, raw.indexOf(content)).split('\n').length
  return findFences(content)
    .map(fence => ({ source: readPublicSource(fence, context), line: firstLine + fence.line }))
    .filter(({ source }) => findNamedTag(source, context.diagrams) === undefined)
}

/**
 * Draws every edited block, also one that Slidev draws on its slide, because the reading view has no Slidev.
 * @param text the deck
 * @param entry its path
 * @param options how to draw it
 * @param options.language the deck's
 * @param options.includePortrait false for print
 */
export async function readSlideFigures(
  text: string,
  entry: string,
  { language, includePortrait }: { language: string; includePortrait: boolean },
): Promise<DeckFigures> {
  const deck = parseDeck(text, entry)
  const context = createFenceContext(deck[0]!.frontmatter, entry)
  const visible = deck.filter(({ frontmatter: { hide, disabled } }) => !hide && !disabled)

  const requests = visible.flatMap(slide => listEditedFences(slide, context))
  const drawn = await renderArticleDiagrams(requests, basename(entry), entry, entry, FALLBACK)
  const withRows = inheritPortraitRows(drawn, context.diagrams, language)
  const svgs = await loadArticleDiagrams(withRows, basename(entry), includePortrait)

  // Compiling the deck has reported the other problems.
  for (const problem of drawn.problems.filter(message => message.includes(FALLBACK)))
    logProgress(formatProblem(parseProblem('notice', problem)))

  const isDiagram = (name: string) => svgs.has(name) || findNamedDiagram(name, language) !== undefined
  const formatTags = (source: string) =>
    findNamedTag(source, context.diagrams) ??
    (drawn.diagrams.get(source) ?? []).map(({ name }) => formatDiagramTag(name, readProps(source))).join(' ')

  const listAliases = createAliasLister(deck[0]!.frontmatter.moved)
  const slides = new Map<string, SlideFigures>()
  for (const { frontmatter, content, start } of visible) {
    // A copy may have the same alias, which then opens the first slide.
    const alias = getAddedSlideId(frontmatter.routeAlias?.toString(), start + 1)
    if (slides.has(alias)) continue

    const markdown = replaceFences(content, fence => fence.prefix + formatTags(readPublicSource(fence, context)))
    const figures = readFigures(replaceRedrawnPictures(markdown), frontmatter.captions, isDiagram)
    for (const name of listAliases(alias)) slides.set(name, figures)
  }
  return { slides, svgs }
}
