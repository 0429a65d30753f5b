/** What this folder uses of the compiler of 0.9.0. `scripts/build-hide-bundle.ts` takes it from that commit. */
import type { PhrasingContent, Root, RootContent } from 'mdast'
import type { Lines, LineSource } from '../leaves.ts'

export interface Directive {
  line: number
  nthSlide?: number
  hide?: true
  end?: true
  pause?: true
  title?: string
  question?: string
  notes?: RootContent[]
  config: object
}

export interface Article extends LineSource {
  meta: { title?: string }
  tree: Root
  lines: number
  directives: Directive[]
  slideDirectives: Directive[]
}

export interface Slide {
  id: string
  mergedIds?: string[]
  layout: string
  title: PhrasingContent[]
  source: Lines
  body: RootContent[]
  slots: { nodes: RootContent[]; markup?: string }[]
  notes: RootContent[]
  footnotes?: RootContent[]
  section: string[]
  props: { captions?: unknown }
  config: { ask?: Record<string, string> }
  directives?: Directive[]
  split?: { nth: number; line: number }
}

export interface Section {
  id: string
  /** 0 for the title and the introduction. */
  level: number
  firstLine: number
  blocks: RootContent[]
  hasChildren: boolean
}

export type Illustrations = ReadonlyMap<string, { markup: string }>

export interface Options {
  file: string
  findText?: unknown
  findImage?: unknown
  diagrams?: ReadonlyMap<string, unknown>
  deckConfig?: { slides?: object }
  illustrations?: Illustrations
}

interface Context {
  article: Article
  language: string
  deckConfig: Options['deckConfig']
  illustrations: Illustrations
  rules: object
}

interface Hooks {
  keepsBoilerplate?: boolean
  createSlides?: (structure: object, context: Context) => Slide[]
}

export interface HidingResult {
  slides: Slide[]
  extents: { directive: Directive }[]
}

interface HideDirectives {
  apply: (slides: Slide[], article: Article) => HidingResult
}

interface PublicFilter {
  filterBlocks: (blocks: RootContent[]) => RootContent[]
  isVisible: (line: number) => boolean
}

interface Layout {
  slides: Slide[]
  context: { hidden: Lines[]; structure: { sections: Section[]; appendix?: number } }
}

export const CURRENT_RULES: object

export function adaptArticle(
  article: Article,
  language: string,
  options: Options,
): Pick<Context, 'article' | 'deckConfig'> & { hiddenIds: ReadonlySet<string> }
export function adaptIllustrations(all: Illustrations, article: Article, hiddenIds: ReadonlySet<string>): Illustrations
export function buildOutlineSlides(structure: object, context: Context, altTexts: Map<string, string>): Slide[]
export function createPublicFilter(article: Article, hidden: Lines[]): PublicFilter
export function demoteHeading(block: RootContent): RootContent
export function findFootnoteNumbers(nodes: RootContent[]): number[]
export function getIllustrationKey(config: object): string | undefined
export function getSlideBlocks(slide: Slide): RootContent[]
export function isBoundary(slide: Slide): boolean
export function layOutDeck(context: Context, options: Options, hooks: Hooks, hideDirectives: HideDirectives): Layout
export function normalizeArticle(article: Article, options: object): Article
export function readArticle(source: string, file: string, findText: unknown, config: object | undefined): Article
export function removeExcludedSlides(slides: Slide[]): Slide[]
export function rereadArticle(source: string, options: Options, language: string, version: object): Article
export function resolveHideDirectives(
  context: Context,
  readVersion: (version: object) => Article,
  splitIntoSlides: (context: Context) => Slide[],
): HideDirectives | undefined
export function resolveLanguage(article: Article, options: Options): { language: string }
export function rotateSectionCache(): void
export function setBibtexParser(parser: unknown): void
export function splitIntoSections(article: Article): { sections: Section[] }
export function splitIntoSlides(context: Context, options: Options, hooks: Hooks): Slide[]
export function toPlainText(nodes: RootContent[]): string
