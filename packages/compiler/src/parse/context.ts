/** What the passes of this stage receive. A body is the Markdown of an article, an included file or a speaker note. */
import type { Root } from 'mdast'
import type { DeckTool } from '../model/article-meta.ts'
import type { Article } from '../model/article.ts'
import type { ComponentLookup, TextLookup } from '../model/compile-options.ts'
import type { PrivateIds } from './dialects/dialect.ts'
import type { DialectSelection } from './dialects/select-dialects.ts'
import type { CollectedContent } from './dialects/shared/collected-content.ts'
import type { SplitArticle } from './frontmatter/frontmatter.ts'
import type { ClassifiedSource } from './privacy/classify.ts'
import { createReporter } from '../model/diagnostics.ts'
import { selectDialects } from './dialects/select-dialects.ts'
import { hidesChunksByDefault } from './privacy/private-code-chunks.ts'

/** What all bodies of an article add to, and the files that they can read. */
interface SharedState extends Pick<
  Article,
  'report' | 'formulas' | 'hiddenMacros' | 'hiddenIds' | 'nearMisses' | 'citations'
> {
  findText: TextLookup
  /** Whether a Markdown file has text that a copy of it would publish. */
  hasPrivateText: (source: string, file: string) => boolean
}

export interface ReadContext extends SharedState {
  file: string
  /** The article's line on which the body begins, or that includes it. */
  bodyLine: number
  /** Include depth: 0 for the article itself. */
  depth: number
  /** In an included file, names the place of a line that counts from 0: `part.md:12`. */
  describeLine?: (line: number) => string
  /** The heading IDs that have an entry in the deck config. */
  configuredIds: ReadonlySet<string>
  findComponent?: ComponentLookup
  dialects: DialectSelection
  /** Executable chunks are private unless they set `echo` themselves. */
  hidesChunks: boolean
  /** The whole body is a speaker note. */
  isNote?: boolean
  tool?: DeckTool
  isDeckset?: boolean
}

/** Passes get these from their context, because importing them would be circular. */
export interface BodyReaders {
  readBody: (source: string, context: ReadContext) => { tree: Root; acceptedLines: Set<number> }
  readPublicLines: (source: string, context: ReadContext) => string[]
}

/** The context of a text pass. */
export interface BodyContext extends ReadContext, BodyReaders {
  privateIds: PrivateIds
  classified: ClassifiedSource
  /** The input of the first pass. */
  publicText: string
  collected: CollectedContent
}

/** The context of a tree pass. */
export interface TreeContext extends BodyContext {
  /** The Markdown that was parsed. */
  text: string
}

/** Creates an empty state, which can read no files. */
export function createSharedState(file: string): SharedState {
  return {
    report: createReporter(file),
    formulas: [],
    hiddenMacros: new Map(),
    hiddenIds: new Set(),
    nearMisses: [],
    citations: undefined,
    findText: () => undefined,
    hasPrivateText: () => true,
  }
}

export function createReadContext(split: SplitArticle, file: string, findText?: TextLookup): ReadContext {
  const { meta, body, bodyLine, raw = '' } = split

  return {
    ...createSharedState(file),
    file,
    bodyLine,
    depth: 0,
    configuredIds: new Set(),
    dialects: selectDialects(split, { file, hasProjectFile: findText?.hasProjectFile }),
    hidesChunks: hidesChunksByDefault(raw, body),
    tool: meta.tool,
  }
}

/** Converts a body's line, from 0, to the article's. All of an included file is on the line of its include. */
export function toArticleLine(line: number, { bodyLine, depth }: ReadContext): number {
  return depth === 0 ? bodyLine + line : bodyLine
}
