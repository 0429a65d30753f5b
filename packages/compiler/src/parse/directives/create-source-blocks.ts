import type { Html, Nodes, RootContent } from 'mdast'
import type { Article } from '../../model/article.ts'
import type { Directive } from '../../model/directive.ts'
import type { HtmlComment } from '../../model/html-comments.ts'
import type { SourceBlock } from '../privacy/source-block.ts'
import { replaceHtmlComments } from '../../model/html-comments.ts'
import { createText, getStartLine, setPosition } from '../../model/nodes.ts'
import { KEY_SENTENCE } from '../../model/sentinel-characters.ts'
import { rewriteTree } from '../../model/tree.ts'
import { escapePlaceholders } from '../markdown/escape-placeholders.ts'
import { parseMarkdown } from '../markdown/parse.ts'
import { isAcceptedInInclude } from '../privacy/source-block.ts'
import { splitAtSkip } from '../privacy/split-at-skip.ts'
import { resolveReferences } from '../resolve-references.ts'
import { getSpan } from '../scanner/spans.ts'
import { markAsAnswer, markScript } from '../speaker-notes/note-nodes.ts'
import { parseDirective } from './parse-directive.ts'
import { isSlideBreak, moveHeadingsToSlideStart } from './slide-breaks.ts'

export type BodyTree = Pick<Article, 'text' | 'tree' | 'bodyLine' | 'report'> & Partial<Pick<Article, 'meta'>>

/** The state while a body's blocks are read in order. */
interface Extraction {
  body: BodyTree
  /** From the current block. */
  found: Pick<SourceBlock, 'directives' | 'slideDirectives' | 'speakerNotes'>
  /** A `slide: key` on its own line marks the next paragraph. */
  isKeyNext: boolean
  /** All of a file that a note includes is a note, so its answers and titles aren't published. */
  isIncludedInNote: boolean
  /** A credit in a note is as private as the note. */
  noteDepth: number
  /** The current block comes from an included file, where `slide: public` is above it. */
  isAccepted?: boolean
}

const INLINE_PARENTS = new Set<string | undefined>(['paragraph', 'heading', 'tableCell'])

/** Takes the directives and speaker notes out of each top-level block. */
export function createSourceBlocks(body: BodyTree): SourceBlock[] {
  const blocks = moveHeadingsToSlideStart(body.tree.children, body.text, body.meta?.tool !== undefined).flatMap(
    splitAtSkip,
  )
  const found: Extraction['found'] = { directives: [], slideDirectives: [], speakerNotes: [] }
  const state: Extraction = { body, found, isKeyNext: false, isIncludedInNote: false, noteDepth: 0 }

  return blocks.map((block, index): SourceBlock => {
    // A rule next to a heading doesn't start another slide.
    const isBetween = [blocks[index - 1], blocks[index + 1]].every(other => other && other.type !== 'heading')
    if (isBetween && isSlideBreak(block, body.text))
      found.directives.push({ break: true, config: {}, line: getStartLine(block, body), offset: getSpan(block).start })

    state.isAccepted = isAcceptedInInclude(block)
    return {
      nodes: extractFromBlock(block, state),
      position: block.position,
      isAccepted: state.isAccepted,
      includePath: (block.data?.includes ?? []).map(({ line }) => `${line}/`).join(''),
      directives: found.directives.splice(0),
      slideDirectives: found.slideDirectives.splice(0),
      speakerNotes: found.speakerNotes.splice(0),
    }
  })
}

function extractFromBlock(block: RootContent, state: Extraction): RootContent[] {
  return rewriteTree([block], {
    exit(node, parent) {
      if (node.type === 'html')
        return node.data?.note
          ? extractNote(node.data.note, node, state)
          : extractComments(node, !INLINE_PARENTS.has(parent?.type), state)
      if (node.type !== 'paragraph' || !state.isKeyNext) return undefined

      state.isKeyNext = false
      return { ...node, children: [createText(KEY_SENTENCE), ...node.children] }
    },
  })
}

/** A note's references are resolved within the note only. */
function resolveNoteBlocks(children: RootContent[], { position }: Html): RootContent[] {
  const { tree } = resolveReferences({ tree: { type: 'root', children: markScript(children) } })
  return setPosition(tree.children, position)
}

/** For a note in another tool's syntax, which is parsed already. */
function extractNote(blocks: RootContent[], node: Html, state: Extraction): [] {
  const wasInNote = state.isIncludedInNote
  state.noteDepth++
  for (const block of resolveNoteBlocks(blocks, node)) {
    state.isIncludedInNote = wasInNote || block.data?.includes !== undefined
    state.found.speakerNotes.push(...extractFromBlock(block, state))
  }
  state.noteDepth--
  state.isIncludedInNote = wasInNote
  return []
}

function extractComments(node: Html, isBlock: boolean, state: Extraction): Nodes[] {
  let isKey = false
  const rest = replaceHtmlComments(node.value, comment => {
    if (!comment.kind) return comment.source

    if (comment.kind !== 'slide') addNote(comment, node, state)
    else if (!state.isIncludedInNote && addDirective(comment, node, isBlock, state).key) isKey = true
    return ''
  })
  if (rest === node.value) return [node]

  // A list item that starts with a comment is an HTML block, together with its text.
  if (isKey && isBlock && /^\s*[^\s<]/.test(rest)) return [{ ...node, value: KEY_SENTENCE + rest.trimStart() }]

  if (isBlock) state.isKeyNext ||= isKey
  const left = rest.trim() === '' ? [] : [{ ...node, value: rest }]
  return isKey && !isBlock ? [createText(KEY_SENTENCE), ...left] : left
}

function addNote({ kind, content }: HtmlComment, node: Html, { found, isIncludedInNote }: Extraction): void {
  const { children } = parseMarkdown(escapePlaceholders(content.trim()))
  const blocks = resolveNoteBlocks(children, node)
  found.speakerNotes.push(...(kind === 'answer' && !isIncludedInNote ? markAsAnswer(blocks) : blocks))
}

function addDirective(
  { start, source }: HtmlComment,
  node: Html,
  isBlock: boolean,
  { body, found, noteDepth, isAccepted }: Extraction,
): Directive {
  const line = getStartLine(node, body) + node.value.slice(0, start).split('\n').length - 1
  const offset = getSpan(node).start + start

  // The line breaks before `slide:` stay, because a scene's input has line numbers.
  const options = source.slice('<!--'.length, -'-->'.length).replace('slide:', '')
  const { directive, problems, mayLeak } = parseDirective(options)
  for (const problem of mayLeak && isAccepted ? [] : problems)
    body.report.warn(line, `slide: ${problem}`, mayLeak ? 'not-hidden' : 'invalid-directive')

  // `findAcceptedLines` has read it, and it must not change the layout.
  if (options.trim().toLowerCase() === 'public') return directive
  if (noteDepth > 0) delete directive.config.credit

  if (directive.nthSlide) {
    const targetLine = (isBlock && findNextContentLine(offset, body)) || line
    found.slideDirectives.push({ ...directive, line: targetLine, offset })
  } else {
    found.directives.push({ ...directive, line, offset })
  }
  return directive
}

/** Returns the line of the content right below a standalone directive, unless it is a heading. */
function findNextContentLine(offset: number, body: BodyTree): number | undefined {
  const { children } = body.tree
  const index = children.findLastIndex(({ position }) => (position?.start.offset ?? Infinity) <= offset)
  const next = children[index]?.type === 'html' ? children.slice(index).find(({ type }) => type !== 'html') : undefined
  return next && next.type !== 'heading' ? getStartLine(next, body) : undefined
}
