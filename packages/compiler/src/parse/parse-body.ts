import type { Root, RootContent } from 'mdast'
import type { BodyContext, BodyReaders, ReadContext, TreeContext } from './context.ts'
import type { PrivateIds } from './dialects/dialect.ts'
import type { LineProblem } from './dialects/shared/collected-content.ts'
import type { ClassifiedSource } from './privacy/classify.ts'
import { isLeak } from '../model/blocking-codes.ts'
import { guardInlineDirectives, replaceSentinels } from '../model/sentinel-characters.ts'
import { getLineOffsets } from '../text/line-lookup.ts'
import { applyCodeOptions } from './code/apply-code-options.ts'
import { stripCodeAnnotations } from './code/strip-code-annotations.ts'
import { toArticleLine } from './context.ts'
import {
  appendInlineFootnotes,
  rewriteInline,
  rewriteLines,
  rewriteParsedBlocks,
  rewriteTags,
} from './dialects/apply-dialect-rules.ts'
import { reportUnselectedDialects } from './dialects/report-unselected.ts'
import { selectDialects } from './dialects/select-dialects.ts'
import { createCollectedContent } from './dialects/shared/collected-content.ts'
import { convertSlidevPages } from './dialects/slidev.ts'
import { resolveIncludes } from './includes/resolve-includes.ts'
import { stripDanglingReferences } from './includes/strip-dangling-references.ts'
import { escapePlaceholders } from './markdown/escape-placeholders.ts'
import { maskFormulas } from './markdown/extract-formulas.ts'
import { parseMarkdown } from './markdown/parse.ts'
import { unwrapIndentedFences } from './markdown/unwrap-indented-fences.ts'
import { normalizeMarkerSpaces } from './normalize-source.ts'
import { assertNoLeaks } from './privacy/assert-no-leaks.ts'
import { classifySource, restoreCommentLines } from './privacy/classify.ts'
import { collectHiddenIds } from './privacy/collect-hidden-ids.ts'
import { collectHiddenMacros } from './privacy/collect-hidden-macros.ts'
import { findAcceptedLines } from './privacy/find-accepted-lines.ts'
import { removePrivateFootnotes } from './privacy/remove-orphaned-footnotes.ts'
import { reportSlideBackgrounds } from './report-backgrounds.ts'
import { reportCoveredContent } from './report-covered-content.ts'
import { collectNearMisses, reportAmbiguousNotes, reportTextProblems, reportTightHeadings } from './report-problems.ts'
import { createNoteNode, insertNoteNodes } from './speaker-notes/note-nodes.ts'
import { assignPanes } from './tree-passes/assign-panes.ts'
import { attachImageOptions } from './tree-passes/attach-image-options.ts'
import { markSolutions, markTableCaptions } from './tree-passes/mark-blocks.ts'
import { markLessonDivs } from './tree-passes/mark-lesson-divs.ts'
import { markSummaries } from './tree-passes/mark-summaries.ts'
import { markTocHeadings } from './tree-passes/mark-toc-headings.ts'
import { readWindowsPaths } from './tree-passes/read-windows-paths.ts'
import { removeLinePlaceholders } from './tree-passes/remove-line-placeholders.ts'
import { unwrapBlockTables } from './tree-passes/unwrap-block-tables.ts'

type TextPass = (text: string, context: BodyContext) => string
type TreePass = (blocks: RootContent[], context: TreeContext) => RootContent[]

/** Each keeps the line numbers. */
const TEXT_PASSES: TextPass[] = [
  rewriteTags,
  rewriteLines,
  restoreCommentLines,
  // The next two passes parse the text, and must find a paragraph that starts with a directive.
  guardInlineDirectives,
  // TeX looks like inline syntax, such as `^[` and `==`.
  maskFormulas,
  rewriteInline,
  appendInlineFootnotes,
  // An inline rule can put a directive at the start of a line.
  guardInlineDirectives,
]

const TREE_PASSES: TreePass[] = [
  unwrapIndentedFences,
  stripCodeAnnotations,
  removeLinePlaceholders,
  attachImageOptions,
  readWindowsPaths,
  removePrivateFootnotes,
  markTocHeadings,
  rewriteParsedBlocks,
  // Included blocks have been through every pass. Only those below see them again, beside their new neighbours.
  resolveIncludes,
  applyCodeOptions,
  stripDanglingReferences,
  // It writes pane markers.
  unwrapBlockTables,
  assignPanes,
  markTableCaptions,
  markSolutions,
  markSummaries,
  markLessonDivs,
  assertNoLeaks,
  // Last, so that a note doesn't separate a table from its caption.
  insertSpeakerNotes,
]

export interface ParsedBody {
  text: string
  tree: Root
  classified: ClassifiedSource
  componentProblems: LineProblem[]
  /** The lines, from 0, that `slide: public` covers. */
  acceptedLines: Set<number>
}

/** Separates private content, converts other tools' syntax, parses the Markdown and resolves includes. */
export function parseBody(source: string, options: ReadContext & BodyReaders, privateIds: PrivateIds): ParsedBody {
  const { isNote } = options
  const isArticle = options.depth === 0 && !isNote
  const tool = isArticle ? options.tool : undefined

  const classified = classifySource(normalizeMarkerSpaces(replaceSentinels(source)), {
    dialects: options.dialects,
    privateIds,
    isNote,
    tool,
  })
  collectHiddenMacros(classified.hiddenText, options.hiddenMacros)
  collectHiddenIds(classified.hiddenText, options.hiddenIds)

  const { text: publicText, warnings } = isArticle ? convertSlidevPages(classified, tool === 'slidev') : classified
  const collected = createCollectedContent(options.citations)
  const context: BodyContext = { ...options, privateIds, classified, publicText, collected }

  const markdown = TEXT_PASSES.reduce((text, pass) => pass(text, context), publicText)
  const text = escapePlaceholders(markdown, source)
  const tree = parseMarkdown(text)

  // An included file's warnings are all on the line of its include, so the reporter can't tell them apart.
  const acceptedLines = findAcceptedLines(tree, source)
  const isReported = ({ line }: { line: number }) => !acceptedLines.has(line)
  if (isArticle) for (const line of acceptedLines) options.report.acceptedLines.add(options.bodyLine + line)
  collectNearMisses(classified.nearMisses.filter(isReported), options)
  reportTextProblems(
    warnings.filter(warning => isReported(warning) || !isLeak(warning)),
    context,
  )
  reportTightHeadings(source, context)
  reportUnselectedDialects(context)
  reportSlideBackgrounds(context)
  reportCoveredContent(context)

  const treeContext: TreeContext = { ...context, text }
  const children = TREE_PASSES.reduce((blocks, pass) => pass(blocks, treeContext), tree.children)
  reportAmbiguousNotes(classified.doubtful.filter(isReported), context)

  const { componentProblems } = collected
  return { text, tree: { ...tree, children }, classified, componentProblems, acceptedLines }
}

/** Parses each note as a body of its own. */
function insertSpeakerNotes(blocks: RootContent[], context: TreeContext): RootContent[] {
  const { notes } = context.classified
  if (notes.length === 0) return blocks

  const offsets = getLineOffsets(context.text.split('\n'))
  const nodes = notes.map(({ text, line }) => {
    const bodyLine = toArticleLine(line, context)
    // Markup inside a comment has selected nothing yet.
    const dialects = selectDialects({ meta: {}, body: text, bodyLine }, { file: '', inherited: context.dialects })
    const { tree } = context.readBody(text, { ...context, dialects, bodyLine, isNote: true })
    return createNoteNode(tree, { line: line + 1, column: 1, offset: offsets[line]! })
  })
  return insertNoteNodes(blocks, nodes)
}
