/**
 * micromark's inline parser is quadratic in the length of a paragraph: each closing marker searches back for its
 * opener, and each unclosed comment or link title is read to the paragraph's end. These limits keep it linear.
 * Nesting is limited too, because every pass over the tree is recursive.
 */
import type { Nodes, Root } from 'mdast'
import type { Construct, Effects, Extension, TokenizeContext } from 'micromark-util-types'
import type { Processor } from 'unified'
import { ArticleError } from '../../model/diagnostics.ts'
import { isParent } from '../../model/tree.ts'

/** Per paragraph, heading or table cell. Code has no markers, and a run such as `**` is one. */
export const MAX_INLINE_MARKERS = 2000
const MARKERS = '*_~[]<'

/** How often a paragraph's characters may be read, beyond an allowance that covers any short one. */
const MAX_PASSES = 20
const FREE_READS = 200_000

/** Nesting limit for Markdown nodes. */
const MAX_DEPTH = 200
const NESTING_PROBLEM = `lists and quotes are nested more than ${MAX_DEPTH} levels deep: flatten them`
/** A line that opens so many lists and quotes that parsing it would take long. */
const RE_DEEP_LINE = /^(?:[ \t]{0,4}(?:>|[-*+][ \t]|\d{1,9}[.)][ \t])){1000}/m

/** The parser sees rewritten text and fragments, so the error has an excerpt instead of a line. */
class InlineLimitError extends Error {
  excerpt = ''
  readonly offset: number

  constructor(message: string, offset: number) {
    super(message)
    this.offset = offset
  }
}

function createParagraphError(problem: string, offset: number): InlineLimitError {
  return new InlineLimitError(
    `this paragraph has ${problem}: split it with blank lines, or put it in a code block`,
    offset,
  )
}

const markerCounts = new WeakMap<TokenizeContext, number>()

/** Makes a tokenizer throw once it has backtracked too much. */
function limitReads(context: TokenizeContext, effects: Effects): void {
  const { consume } = effects
  const start = context.now().offset
  let reads = 0
  let limit = FREE_READS
  effects.consume = code => {
    consume(code)
    // Only an unclosed construct comes back from the paragraph's end, so the limit is known by the second pass.
    if (++reads % 1024 === 0) limit = Math.max(limit, FREE_READS + MAX_PASSES * (context.now().offset - start))
    if (reads > limit) throw createParagraphError('too many unclosed comments, tags or links', start)
  }
}

/** Runs before the construct that handles a marker, and never matches. */
const countMarker: Construct = {
  tokenize(effects, _, nok) {
    const count = (markerCounts.get(this) ?? 0) + 1
    markerCounts.set(this, count)
    if (count === MAX_PASSES) limitReads(this, effects)
    if (count > MAX_INLINE_MARKERS)
      throw createParagraphError(`more than ${MAX_INLINE_MARKERS} of ${[...MARKERS].join(' ')}`, this.now().offset)
    return nok
  },
}

const extension: Extension = { text: Object.fromEntries([...MARKERS].map(char => [char.charCodeAt(0), countMarker])) }

/** Iterative, because the nesting can be deeper than the call stack allows. */
function assertDepth(tree: Root): Root {
  let level: Nodes[] = [tree]
  for (let depth = 0; level.length > 0 && depth < MAX_DEPTH; depth++)
    level = level.flatMap((node): Nodes[] => (isParent(node) ? node.children : []))
  const [deepest] = level
  if (!deepest) return tree
  const isInline = level.some(({ type }) => ['emphasis', 'strong', 'delete'].includes(type))
  const problem = isInline ? `emphasis is nested more than ${MAX_DEPTH} levels deep: simplify it` : NESTING_PROBLEM
  throw new InlineLimitError(problem, deepest.position?.start.offset ?? 0)
}

/** Remark plugin that enforces the limits. Add it last, so that it runs first. */
export function remarkInlineLimits(this: Processor): void {
  const { parser } = this
  const data = this.data() as { micromarkExtensions?: Extension[] }
  data.micromarkExtensions = [...(data.micromarkExtensions ?? []), extension]
  this.parser = (text, file) => {
    try {
      const deepLine = text.search(RE_DEEP_LINE)
      if (deepLine >= 0) throw new InlineLimitError(NESTING_PROBLEM, deepLine)
      return assertDepth(parser!(text, file) as Root)
    } catch (error) {
      if (error instanceof InlineLimitError) {
        const lineStart = text.lastIndexOf('\n', error.offset) + 1
        error.excerpt = text.slice(Math.max(lineStart, error.offset - 100), error.offset + 100).split('\n')[0]!
      }
      throw error
    }
  }
}

/** Runs work that parses an article, and reports an exceeded limit with the article's file and line. */
export function reportInlineLimits<T>(source: string, file: string, work: () => T): T {
  try {
    return work()
  } catch (error) {
    // Other nesting, such as a long chain of footnotes. Firefox calls it recursion.
    if (error instanceof Error && /^(?:Maximum call stack|too much recursion)/.test(error.message))
      throw new ArticleError(file, 1, 'something is nested too deeply, such as footnotes in footnotes: flatten it')
    if (!(error instanceof InlineLimitError)) throw error
    const line = source.slice(0, Math.max(0, source.indexOf(error.excerpt))).split('\n').length
    throw new ArticleError(file, line, error.message)
  }
}
