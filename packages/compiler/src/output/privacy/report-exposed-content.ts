/** The last check of what is about to be published. No message quotes the content concerned. */
import type { Nodes, RootContent } from 'mdast'
import type { Article } from '../../model/article.ts'
import type { PublishedFile } from '../../model/compile-options.ts'
import type { Illustration } from '../../model/illustration-types.ts'
import type { FoundDrawing } from '../../model/image-lookup.ts'
import type { ArticleSources } from './report-leftover-markers.ts'
import { slug } from 'github-slugger'
import { isAcceptedLine } from '../../model/article.ts'
import { isLabel } from '../../model/blocks.ts'
import { getDrawingKey, locateInDrawing } from '../../model/drawing-location.ts'
import { parseHeading } from '../../model/headings.ts'
import { getIllustrationKey } from '../../model/illustration-types.ts'
import { getStartLine, toPlainText } from '../../model/nodes.ts'
import { listCredits } from '../../model/slide-credits.ts'
import { findNodes, isParent, walkTree } from '../../model/tree.ts'
import { describePublicSecrets, findSecretLines } from '../../parse/includes/secret-files.ts'
import { RE_PRIVATE_TITLE, RE_QUALIFIED_TITLE } from '../../parse/privacy/private-titles.ts'
import { isAcceptedInInclude } from '../../parse/privacy/source-block.ts'
import { listPublicBlocks } from '../../transform/public-content.ts'
import { listPublicOrigins } from '../list-code-files.ts'
import { blankAcceptedLines, findFileLeaks } from './find-file-leaks.ts'
import { findSecrets, SECRET_WARNING } from './find-secrets.ts'
import { listPublishedText } from './list-published-text.ts'
import { reportLeftoverMarkers } from './report-leftover-markers.ts'

const RE_SOLUTION_MARKER = /^\W{1,12}BEGIN (?:SOLUTION|HIDDEN TESTS)\W*$/m
const PRIVATE_TITLE_WARNING =
  'the text below this title is public. To make it speaker notes, start it with "Speaker notes:"'
const SOLUTION_WARNING = 'this solution is public: its markers work only in notebooks. Remove it'

interface ExposureOptions extends ArticleSources {
  /** A scene's markup has only the part of its input that is published. */
  illustrations?: ReadonlyMap<string, Illustration> | undefined
  /** The deck's custom slides, and their code snippets. */
  files?: PublishedFile[]
  /** The drawings that are in no block, such as the cover's. */
  drawings?: FoundDrawing[]
}

/** Warns about public content that looks private, and about the markers that were meant to hide it. */
export function reportExposedContent(article: Article, options: ExposureOptions): void {
  const { files = [], drawings = [] } = options
  const { report } = article
  const blocks = listPublicBlocks(article)
  const checked = blocks.filter(block => !isAcceptedInInclude(block))

  for (const { line, message } of article.nearMisses) report.warn(line, message, 'not-hidden', article.file)
  reportLeftoverMarkers(listPublishedText(checked, article), article, options)
  reportIgnoredHide(blocks, article)
  reportPrivateLookingText(blocks, article, options)

  for (const { file, path = file, text: written, kind, cropFailures = [] } of files) {
    for (const { line, message } of cropFailures) report.warn(line, message, 'image-not-cropped', file)

    const text = blankAcceptedLines(written, kind)
    for (const { line, message } of findFileLeaks(text, kind)) report.warn(line, message, 'not-hidden', file)

    const [secret] = findSecretLines(path, text) ?? []
    if (secret !== undefined) report.warn(secret + 1, describePublicSecrets('this file'), 'possible-secret', file)

    // The keys in a custom slide are checked with its tags, after its props are stripped.
    const [key] = kind === 'code snippet' && secret === undefined ? findSecrets(text) : []
    if (key !== undefined)
      report.warn(text.slice(0, key).split('\n').length, `this ${SECRET_WARNING}`, 'possible-secret', file)
  }
  for (const { address, line, hasSecrets, leak } of listPublicOrigins(article, checked)) {
    if (hasSecrets) report.warn(line, describePublicSecrets(address), 'possible-secret')
    if (leak) report.warn(line, leak, 'not-hidden')
  }

  const shown = listDrawings(checked.filter(block => !isAcceptedLine(article, getStartLine(block, article))))
  const inBlocks = new Set(listDrawings(blocks).map(getDrawingKey))
  const others = drawings.filter(drawing => !inBlocks.has(getDrawingKey(drawing)))
  const leaks = [...others, ...shown].flatMap(drawing =>
    (drawing.leaks ?? []).map(leak => ({ ...leak, ...locateInDrawing(drawing, leak) })),
  )
  // Several drawings may share the one that has a marker.
  const unique = new Map(leaks.map(leak => [`${leak.file}:${leak.line}: ${leak.message}`, leak]))
  for (const { file, line, message } of unique.values()) report.warn(line, message, 'not-hidden', file)
}

function listDrawings(blocks: RootContent[]): FoundDrawing[] {
  return findNodes(blocks, 'image').flatMap(({ data }) => data?.svgDrawing ?? [])
}

/** Warns about keys, solutions, and titles such as "Instructor notes". */
function reportPrivateLookingText(blocks: RootContent[], article: Article, { illustrations }: ExposureOptions): void {
  const { report, meta } = article
  if (findSecrets(`${meta.title} ${meta.subtitle} ${meta.description}`).length > 0) reportSecret(1, article)

  for (const { code = '', config, line } of article.directives) {
    const markup = illustrations?.get(getIllustrationKey(config) ?? '')?.markup
    const [secret] = findSecrets(code || (markup ?? JSON.stringify(config.input ?? '')))
    if (secret !== undefined) reportSecret(code ? line + code.slice(0, secret).split('\n').length : line, article)
  }

  for (const { text, line } of listCredits(article)) {
    if (findSecrets(text).length > 0) reportSecret(line, article)
  }

  for (const [index, block] of blocks.entries()) {
    if (isAcceptedInInclude(block)) continue

    // A node without a position is on its parent's line.
    const lines = new Map<Nodes, number>()
    walkTree(block, (node, parent) => {
      const line = node.position || !parent ? getStartLine(node, article) : lines.get(parent)!
      if (isParent(node)) lines.set(node, line)
      reportNodeText(node, line, article)
    })

    if (isPrivateTitle(block, blocks[index + 1]))
      report.warn(getStartLine(block, article), PRIVATE_TITLE_WARNING, 'not-hidden')
  }
}

function reportSecret(line: number, { report }: Article): void {
  report.warn(line, `this ${SECRET_WARNING}`, 'possible-secret')
}

/** Checks a node's own text or URL. `line` is its first. */
function reportNodeText(node: Nodes, line: number, article: Article): void {
  const text = 'value' in node ? node.value : 'url' in node && !node.url.startsWith('data:') ? node.url : ''
  const getLine = (offset: number) => {
    const lines = (node.position?.end.line ?? 0) - (node.position?.start.line ?? 0)
    const fence = node.type === 'code' && lines >= text.split('\n').length ? 1 : 0
    return line + Math.min(lines, fence + text.slice(0, offset).split('\n').length - 1)
  }

  const [secret] = findSecrets(text)
  if (secret !== undefined) reportSecret(getLine(secret), article)

  const solution = node.type === 'code' ? text.search(RE_SOLUTION_MARKER) : -1
  if (solution >= 0) article.report.warn(getLine(solution), SOLUTION_WARNING, 'not-hidden')
}

/** Warns about each public section that `hide:` names. */
function reportIgnoredHide(blocks: RootContent[], article: Article): void {
  const { ignoredHide } = article.meta
  if (!ignoredHide) return

  const names = new Set(ignoredHide.names.map(name => slug(name)))
  for (const heading of blocks.filter(block => block.type === 'heading')) {
    const { title, id } = parseHeading(heading)
    if (![toPlainText(title), id, heading.data?.slugText].some(name => name && names.has(slug(name)))) continue

    article.report.warn(
      ignoredHide.line,
      `front matter: hide works only with extends, so the section on line ${getStartLine(heading, article)} is public. ` +
        'Write <!-- slide: hide --> below its heading',
      'not-hidden',
    )
  }
}

/** Whether a heading or a paragraph's first line announces private text, and public text follows. */
function isPrivateTitle(block: RootContent, next: RootContent | undefined): boolean {
  if (block.type === 'blockquote' || block.type === 'list' || block.type === 'listItem')
    return block.children.some((child, at) => isPrivateTitle(child, block.children[at + 1]))
  if (block.type !== 'heading' && block.type !== 'paragraph') return false

  const [first, ...rest] = block.children
  const isRunIn = block.type === 'paragraph' && first?.type === 'strong' && /^(?:break|text)$/.test(rest[0]?.type ?? '')
  const firstLine = first?.type === 'text' && /^(.*)\n/.exec(first.value)?.[1]
  if (firstLine) return RE_PRIVATE_TITLE.test(firstLine.trim())

  const title = toPlainText(block.type === 'heading' ? parseHeading(block).title : isRunIn ? first : block).trim()
  // A bold phrase can also be the subject of a sentence.
  if (isRunIn && rest[0]?.type === 'text' && !title.endsWith(':') && !/^\s?[:\n]/.test(rest[0].value)) return false

  const isLast = !next || (next.type === 'heading' && (block.type !== 'heading' || next.depth <= block.depth))
  // A sentence can end with the same words.
  const isTitle = block.type === 'heading' || isRunIn || isLabel(block) || title.endsWith(':')
  const isPrivate = RE_PRIVATE_TITLE.test(title) || (isTitle && RE_QUALIFIED_TITLE.test(title))

  return isPrivate && (isRunIn || !isLast || (block.type === 'paragraph' && /:\s*\S/.test(title)))
}
