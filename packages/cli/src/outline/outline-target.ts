import type { Allowlist, Draft, OutlineDeck } from '#compiler/outline'
import type { LoadedArticle } from '../deck/cited-article.ts'
import type { ModelCommand } from './run-model-command.ts'

/** The options of `podium outline`. */
export interface OutlineOptions {
  output?: string
  minutes?: number
  /** Of an article that declares none. */
  language?: string
  request?: string
  command?: ModelCommand
  printsPrompt?: boolean
  allowsLeaks?: boolean
  downloadsImages?: boolean
}

/** The outline to write. */
export interface OutlineTarget {
  article: LoadedArticle
  /** Its path, as messages name it. */
  output: string
  /** The outline on disk, or one without slides. */
  draft: Draft
  /** The front matter that the command line decides. */
  fixedFields: ReadonlyMap<string, string>
  allowlist: Allowlist
  /** Set for a revision. */
  original?: OriginalOutline
}

interface OriginalOutline {
  /** Its path, as messages name it. */
  file: string
  /** As they were read. */
  bytes: Uint8Array
  deck: OutlineDeck
  verifyMerge: (draft: Draft) => boolean
}
