import { existsSync, readFileSync } from 'node:fs'
import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { parseSync } from '@slidev/parser'
import config from '../../deck.config.ts'
import { projectRoot } from '../../src/cli/command.ts'
import { stepsOf } from '../../src/cli/read/pictures.ts'
import { isLongRun } from './long-run.ts'

/** A slide as its Markdown has it. */
export interface SourceSlide {
  /** from 1 */
  number: number
  title: string
  alias: string
  layout: string
  /** it shows a scene */
  hasScene: boolean
  /** paper has more than one page of it: for what a scene or a diagram tells click by click */
  hasPages: boolean
  /** what its clock says after each click; a slide of one moment has none */
  clock: string[]
  /** words that stand on the slide: without markup, addresses, components and notes */
  words: string[]
}

/** The decks that the project carries. */
export const decks: { language: string, entry: string }[] = config.decks.map(({ language, output }) => ({
  language,
  entry: join(projectRoot, output),
}))

/** Those that are tried where the language makes no difference to the code: the long run takes all of them. */
export const decksToTry = isLongRun ? decks : decks.slice(0, 1)

/** Letters and digits of a Markdown text, word by word, as a reader sees them. */
function wordsOf(markdown: string): string[] {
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

/** Whether a slide's diagram says something at each click; one whose names the room says has them on its own page. */
function hasTellings(content: string): boolean {
  const name = /<Diagram name="([\w-]+)"(?! numbered)/.exec(content)?.[1]
  const drawing = join(projectRoot, 'talk/diagrams/drawn', `${name}.en.svg`)
  return existsSync(drawing) && readFileSync(drawing, 'utf8').includes('data-tellings=')
}

/** Whether a slide's picture tells more on paper than one page holds. */
function hasFurtherPictures(content: string): boolean {
  const [, component = '', tells] = /<([A-Z]\w+)(?: tells="([\w-]+)")? \/>/.exec(content) ?? []
  return content.includes(' :answer=')
    || (stepsOf(component, { tells }, 'en') ?? []).filter(({ onPaper }) => onPaper).length > 1
}

/** A slide whose scene has more steps than a test takes. */
export function longScene(slides: SourceSlide[]): SourceSlide {
  return slides.find(({ alias }) => alias === 'deployment-life')!
}

/** The slides of a deck, read with Slidev's own parser. */
export async function sourceSlides(entry: string): Promise<SourceSlide[]> {
  const { slides } = parseSync(await readFile(entry, 'utf8'), entry)
  return slides.map(({ content, frontmatter, title }, index) => ({
    number: index + 1,
    // Invisible joiners keep Slidev from reading Markdown into a title.
    title: (title ?? '').replaceAll('\u2060', ''),
    alias: String(frontmatter.routeAlias),
    layout: String(frontmatter.layout),
    hasScene: content.includes('<Scene '),
    // A question stands over its scene's first picture alone.
    hasPages: (content.includes('<Scene ') && frontmatter.layout !== 'question')
      || hasTellings(content)
      || hasFurtherPictures(content),
    clock: Array.isArray(frontmatter.clock) ? frontmatter.clock : [],
    words: wordsOf(content),
  }))
}
