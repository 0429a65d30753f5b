import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import config from '../../deck.config.ts'
import { projectRoot } from '../../packages/cli/src/log/run-command.ts'
import { readSlides } from '../../packages/cli/src/slidev/restore-deck.ts'
import { replaceCaptions } from '../../packages/client/src/diagram/replace-captions.ts'
import { parseDrawing } from '../../packages/client/src/drawing-registry.ts'
import { isFullRun } from '../../packages/compiler/test/sweep.ts'
import { findSceneRequests } from '../../packages/kubernetes/src/vite/scene-imports.ts'
import { getCaptionedFrames } from '../talk/illustration-frames.ts'

/** A slide as written in the deck's Markdown. */
export interface SourceSlide {
  /** 1-based. */
  number: number
  title: string
  alias: string
  layout: string
  /** Whether it is a section slide or another chapter opener. */
  opensChapter: boolean
  hasScene: boolean
  /** Whether it prints on several pages, for the steps of a scene or a diagram. */
  hasPages: boolean
  /** The time shown after each click. Empty if the slide has no clock. */
  clock: string[]
  content: string
  /** The slide's words, without markup, URLs, components and notes. */
  words: string[]
}

/** The project's own decks. */
export const decks: { language: string; entry: string }[] = config.decks.map(({ language, output }) => ({
  language,
  entry: join(projectRoot, output),
}))

/** The decks for tests that don't depend on the language. The full run uses all of them. */
export const decksToTest = isFullRun ? decks : decks.slice(0, 1)

/** Extracts the visible words of a Markdown text. */
function extractWords(markdown: string): string[] {
  return markdown
    .replaceAll(/<!--[\s\S]*?-->/g, ' ')
    .replaceAll(/^```.*$|^::.*$|^\s*\d+[.)] /gm, ' ')
    .replaceAll(/<\/?[a-z][^>]*>/gi, ' ')
    .replaceAll(/\]\([^)]*\)/g, '] ')
    .replaceAll(/&(?:#\d+|#x[\da-f]+|\w+);/gi, ' ')
    .replaceAll(/\\(?=[^\w\s])/g, '')
    .split(/[^\p{L}\p{N}]+/u)
    .filter(word => word !== '')
}

/**
 * Whether a slide's diagram has a caption per click. A numbered diagram, whose parts the audience names, prints on one
 * page.
 */
function hasStepCaptions(content: string, written: string[] = []): boolean {
  const name = /<Diagram name="([\w-]+)"(?! numbered| :steps| :highlight)/.exec(content)?.[1]
  const drawing = join(projectRoot, 'talk/diagrams/drawn', `${name}.en.svg`)
  const captions = existsSync(drawing) ? parseDrawing(readFileSync(drawing, 'utf8'))?.captions : undefined
  // An answer without a question replaces the pages of the steps.
  return captions !== undefined && (captions.question !== undefined || !replaceCaptions(captions, written).answer)
}

function findIllustrationFrames(content: string) {
  const [, component = '', attributes = ''] = /<([A-Z]\w+)((?: \w+="[\w-]+")*) \/>/.exec(content) ?? []
  const props = Array.from(attributes.matchAll(/ (\w+)="([\w-]+)"/g), ([, name, value]) => [name, value])
  return getCaptionedFrames(component, Object.fromEntries(props), 'en') ?? []
}

/** Whether a slide's illustration prints on more than one page. */
function hasExtraPages(content: string): boolean {
  return (
    content.includes('<MarkedFile ') || findIllustrationFrames(content).filter(({ isPrinted }) => isPrinted).length > 1
  )
}

/** Finds a slide whose scene has more steps than any test takes. */
export function findLongScene(slides: SourceSlide[]): SourceSlide {
  return slides.find(({ alias }) => alias === 'deployment-life')!
}

/** Reads a deck's slides as Slidev sees them. */
export async function readSourceSlides(entry: string): Promise<SourceSlide[]> {
  const slides = await readSlides(entry)
  return slides.map(({ content, frontmatter, title }, index) => ({
    number: index + 1,
    // The compiler inserts word joiners so that Slidev doesn't parse a title as Markdown.
    title: (title ?? '').replaceAll('\u2060', ''),
    alias: String(frontmatter.routeAlias),
    layout: String(frontmatter.layout),
    opensChapter: frontmatter.layout === 'section' || frontmatter.opensChapter === true,
    hasScene: findSceneRequests(content).length > 0,
    // A question slide shows only the first frame of its scene.
    hasPages:
      (findSceneRequests(content).length > 0 && frontmatter.layout !== 'question') ||
      hasStepCaptions(content, frontmatter.captions) ||
      hasExtraPages(content),
    clock: Array.isArray(frontmatter.clock) ? frontmatter.clock : [],
    content,
    words: extractWords(content),
  }))
}
