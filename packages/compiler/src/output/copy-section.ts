/** Writes a slide of a base article as a section that can be pasted into a file with `extends:`, where it changes nothing. */
import type { RootContent } from 'mdast'
import type { BaseArticle } from '../model/compile-options.ts'
import type { Illustration } from '../model/illustration-types.ts'
import type { Slide } from '../model/slide.ts'
import type { Part } from '../transform/adaptation/split-into-parts.ts'
import { toMarkdown } from 'mdast-util-to-markdown'
import { isCaptionList } from '../model/blocks.ts'
import { listCaptionIds } from '../model/caption-ids.ts'
import { getHeadingId } from '../model/headings.ts'
import { getIllustrationKey } from '../model/illustration-types.ts'
import { createText, getLineRange, toPlainText } from '../model/nodes.ts'
import { isIllustrated } from '../model/slide.ts'
import { readArticle } from '../parse/read-article.ts'
import { findScripts, RE_ARTICLE_OPENING } from '../parse/speaker-notes/find-scripts.ts'
import { isClosing, splitIntoParts } from '../transform/adaptation/split-into-parts.ts'
import { normalizeArticle } from '../transform/normalize-article.ts'
import { serializeInline } from './slidev/to-markdown.ts'

interface CopyOptions {
  language: string
  illustrations: ReadonlyMap<string, Illustration>
}

function findSlidePart({ id }: Slide, parts: Part[]): Part | undefined {
  if (id === 'cover') return parts[0]
  return parts.find(part => (id === 'end' ? isClosing(part) : part.heading && getHeadingId(part.heading) === id))
}

function sliceBlock(block: RootContent, { article }: Part, lines: string[]): string {
  const { first, last } = getLineRange(block, article)
  return lines.slice(first - 1, last).join('\n')
}

/** Returns the source below the heading. An included file becomes a code block, because its path is relative. */
function copyBody(part: Part, lines: string[]): string {
  const { article, heading, blocks, end } = part
  const inlined = [...lines]
  for (const block of blocks.filter(({ type }) => type === 'code')) {
    const index = getLineRange(block, article).first - 1
    if (lines[index]?.startsWith('<<<')) inlined[index] = toMarkdown(block).trimEnd()
  }

  const start = heading ? getLineRange(heading, article).last : article.bodyLine - 1
  return inlined.slice(start, end.line + article.bodyLine - 2).join('\n')
}

/** It names no picture, because a script for one is left out unless it has a part for every click. */
function copyScripts(body: string): string[] {
  return findScripts(body, RE_ARTICLE_OPENING).map(({ content }) => `<!-- script:${content}-->`)
}

/** Formats captions that the article has no list for: those that a scene computes, or the line below a diagram. */
function formatCaptions({ id, config, body }: Slide, { illustrations }: CopyOptions): string {
  const illustration = illustrations.get(getIllustrationKey(config) ?? '') ?? illustrations.get(id)
  const captions = config.lead === 'below' ? body.map(block => toPlainText(block)) : (illustration?.captions ?? [])

  return captions.map((caption, step) => `${step + 1}. ${serializeInline([createText(caption)], 'notes')}`).join('\n')
}

function copyCaptions(slide: Slide, part: Part, lines: string[], options: CopyOptions): string[] {
  const list = part.blocks.find(isCaptionList)
  const items = list ? sliceBlock(list, part, lines) : formatCaptions(slide, options)
  if (!items) return []

  const [pictureId] = listCaptionIds(slide.config)
  return [`<!-- slide: captions${pictureId ? ` for ${pictureId}` : ''} -->\n${items}`]
}

/** The returned function gives undefined for a slide that has no section of its own, such as a custom slide. */
export function createSectionCopier(
  { source, file, findText }: BaseArticle,
  options: CopyOptions,
): (slide: Slide) => string | undefined {
  const article = readArticle(source, file, findText)
  const parts = splitIntoParts(normalizeArticle(article, { language: options.language, diagrams: new Map() }))
  const lines = source.split(/\r?\n/)

  return slide => {
    const part = findSlidePart(slide, parts)
    if (!part) return undefined

    const heading = `## ${serializeInline(slide.title, 'notes')} {#${slide.id}}`
    const body = copyBody(part, lines)
    const showsText = !isIllustrated(slide) || (slide.body.length > 0 && slide.config.lead !== 'below')
    const content = showsText ? [body.trim()] : [...copyScripts(body), ...copyCaptions(slide, part, lines, options)]

    return [heading, ...content].join('\n\n')
  }
}
