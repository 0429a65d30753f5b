import type { SplitArticle } from '../../parse/frontmatter/frontmatter.ts'
import type { ArticleBlock, ArticleBlocks, SplitOptions } from './read-blocks.ts'
import { parseDocument } from 'yaml'
import { MAX_ARTICLE_BYTES } from '../../parse/decode-article.ts'
import { splitFrontMatter } from '../../parse/frontmatter/frontmatter.ts'
import { countBytes, readBlocks } from './read-blocks.ts'

/** A part leaves room for its title, and for the author's edits. */
const MAX_FILL = 0.9
/** A part that would be smaller ends at a lesser boundary instead. */
const MIN_FILL = 0.1
/** After the six levels of headings. */
const PARAGRAPH_RANK = 7
const CONTENT_TYPES = new Set(['paragraph', 'list', 'table', 'blockquote', 'code'])
const RE_YAML_HEADER = /^---\n([\s\S]*\n)---\n$/
/** An error about the whole document, which each part must keep. */
const RE_COVERED_COMMENT = /^\s*<!-- covered: .*\n+/

/** How good the start of a block is for a new file. Lower is better, and Infinity forbids it. */
function rankBoundary({ type, heading, isPublic }: ArticleBlock, previous: ArticleBlock): number {
  if (!isPublic) return Infinity
  if (heading) return previous.text.includes('slide: public') ? Infinity : heading.depth

  // A heading or a directive belongs to what follows it.
  return CONTENT_TYPES.has(type) && CONTENT_TYPES.has(previous.type) ? PARAGRAPH_RANK : Infinity
}

/** Adds the definitions that a block needs, directly or through others, and returns the size of the new ones. */
function addDefinitions(block: ArticleBlock, { definitions }: ArticleBlocks, needed: Set<ArticleBlock>): number {
  const labels = [...block.references]
  let bytes = 0
  // The loop also visits the labels that it adds.
  for (const label of labels) {
    const definition = definitions.get(label)
    if (!definition || needed.has(definition)) continue

    needed.add(definition)
    labels.push(...definition.references)
    bytes += definition.bytes
  }
  return bytes
}

/** Finds the last of the best boundaries that fit, or else the first one after that. */
function findPartEnd(article: ArticleBlocks, start: number, capacity: number): number {
  const { blocks } = article
  const needed = new Set<ArticleBlock>()
  let best: { index: number; rank: number } | undefined
  let bytes = 0

  for (let index = start + 1; index <= blocks.length; index++) {
    const previous = blocks[index - 1]!
    bytes += previous.bytes + addDefinitions(previous, article, needed)
    if (bytes > capacity && best) return best.index
    if (index === blocks.length) break

    const rank = rankBoundary(blocks[index]!, previous) + (bytes < MIN_FILL * capacity ? PARAGRAPH_RANK : 0)
    if (rank < Infinity && rank <= (best?.rank ?? Infinity)) best = { index, rank }
  }
  return blocks.length
}

function formatBody(part: ArticleBlock[], article: ArticleBlocks): string {
  const needed = new Set<ArticleBlock>()
  for (const block of part) addDefinitions(block, article, needed)

  const text = `${part
    .map(block => block.text)
    .join('')
    .trimEnd()}\n\n`
  const definitions = Array.from(needed, definition => definition.text).join('')
  // Below a hidden section or a note, they would be private too.
  const mayEndInPrivate = !part.at(-1)!.isPublic || part.at(-1)!.type === 'html'
  return `${(mayEndInPrivate ? definitions + text : text + definitions).trimEnd()}\n`
}

function findTitle({ meta }: SplitArticle, { blocks }: ArticleBlocks): string | undefined {
  const [first, second] = blocks.filter(({ heading }) => heading?.depth === 1)
  return meta.title ?? (first?.isPublic && !second ? first.heading?.text : undefined)
}

/** Front matter in another syntax stays as it is. */
function setTitle(header: string, title: string): string {
  const yaml = header === '' ? '' : RE_YAML_HEADER.exec(header)?.[1]
  const document = parseDocument(yaml ?? '')
  if (yaml === undefined || document.errors.length > 0) return header

  document.set('title', title)
  return `---\n${document.toString({ lineWidth: 0 })}---\n`
}

/**
 * Splits an article that is over the size limit, at its chapters if possible. Each part gets the front matter, and the
 * footnotes and links that it refers to. A block or a stretch of private text stays whole, even if it is too large.
 * @throws {ArticleError} if it is too large and can't be parsed
 */
export async function splitArticle(source: string, options: SplitOptions): Promise<string[]> {
  const { file, maxBytes = MAX_ARTICLE_BYTES, hasOnlyDirectives = false, onProgress = () => {} } = options
  if (countBytes(source) <= maxBytes) return [source]

  const split = splitFrontMatter(source, file)
  const header = source.slice(0, source.length - split.body.length)
  const article = await readBlocks(split, { file, maxBytes, hasOnlyDirectives, onProgress })
  const capacity = MAX_FILL * maxBytes - countBytes(header)

  const bodies: string[] = []
  for (let start = 0; start < article.blocks.length;) {
    const end = findPartEnd(article, start, capacity)
    bodies.push(formatBody(article.blocks.slice(start, end), article))
    start = end
  }

  const title = findTitle(split, article)
  const covered = RE_COVERED_COMMENT.exec(split.body)?.[0].trimStart() ?? ''
  return bodies.map((body, index) => {
    if (index === 0) return header === '' ? body : `${header}\n${body}`

    const ownHeader = title ? setTitle(header, `${title} (${index + 1}/${bodies.length})`) : header
    return `${ownHeader && `${ownHeader}\n`}${covered}${body}`
  })
}
