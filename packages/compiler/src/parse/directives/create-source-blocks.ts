import type { Html, Nodes, RootContent } from 'mdast'
import type { Article } from '../../model/article.ts'
import type { PositionedDirective } from '../../model/directive.ts'
import type { SourceBlock } from '../privacy/source-block.ts'
import { isImageBlock } from '../../model/blocks.ts'
import { createText, getStartLine, setPosition } from '../../model/nodes.ts'
import { KEY_SENTENCE } from '../../model/sentinel-characters.ts'
import { escapePlaceholders } from '../markdown/escape-placeholders.ts'
import { parseMarkdown } from '../markdown/parse.ts'
import { splitAtSkip } from '../privacy/split-at-skip.ts'
import { resolveReferences } from '../resolve-references.ts'
import { markAsAnswer } from '../speaker-notes/note-nodes.ts'
import { parseDirective } from './parse-directive.ts'

const RE_COMMENT = /<!--([\s\S]*?)-->/g

const RE_DIRECTIVE = /^\s*(slide|note|answer):([\s\S]*)$/

export type ParsedBody = Pick<Article, 'text' | 'tree' | 'bodyLine' | 'report'>

/** Takes the directives and speaker notes out of each top-level block. */
export function createSourceBlocks(article: ParsedBody): SourceBlock[] {
  const directives: PositionedDirective[] = []
  const slideDirectives: PositionedDirective[] = []
  const speakerNotes: RootContent[] = []
  let isKeyNext = false
  /** All of a file that a note includes is a note, so its answers and titles aren't published. */
  let isIncludedInNote = false

  /** A note's references are resolved within the note only. */
  const resolveNoteBlocks = (children: RootContent[], { position }: Html) =>
    setPosition(resolveReferences({ tree: { type: 'root', children } }).tree.children, position)

  const extractFromHtml = (node: Html, isBlock: boolean): Nodes[] => {
    if (node.data?.note) {
      for (const block of resolveNoteBlocks(node.data.note, node)) {
        const wasInNote = isIncludedInNote
        isIncludedInNote ||= block.data?.includes !== undefined
        speakerNotes.push(...(extract(block, true) as RootContent[]))
        isIncludedInNote = wasInNote
      }
      return []
    }
    let isKey = false
    const start = node.position?.start
    const rest = node.value.replace(RE_COMMENT, (comment, inner: string, at: number) => {
      const [, kind, content = ''] = RE_DIRECTIVE.exec(inner) ?? []
      if (!kind) return comment
      const line = getStartLine(node, article) + node.value.slice(0, at).split('\n').length - 1
      if (kind !== 'slide') {
        const blocks = resolveNoteBlocks(parseMarkdown(escapePlaceholders(content.trim())).children, node)
        speakerNotes.push(...(kind === 'answer' && !isIncludedInNote ? markAsAnswer(blocks) : blocks))
        return ''
      }
      if (isIncludedInNote) return ''
      const { directive, problems } = parseDirective(inner.replace('slide:', ''))
      problems.forEach(problem => article.report.warn(line, `slide: ${problem}`, 'invalid-directive'))
      const offset = (start?.offset ?? 0) + at
      if (directive.nthSlide)
        slideDirectives.push({ ...directive, line: (isBlock && findNextContentLine(offset)) || line, offset })
      else directives.push({ ...directive, line, offset })
      isKey ||= directive.key === true
      return ''
    })
    if (rest === node.value) return [node]
    if (isBlock) isKeyNext ||= isKey
    const left = rest.trim() === '' ? [] : [{ ...node, value: rest }]
    return isKey && !isBlock ? [createText(KEY_SENTENCE), ...left] : left
  }

  function extract(node: Nodes, isBlock: boolean): Nodes[] {
    if (node.type === 'html') return extractFromHtml(node, isBlock)
    if (!('children' in node)) return [node]
    const inside = node.type === 'paragraph' || node.type === 'heading' || node.type === 'tableCell'
    const children = (node.children as Nodes[]).flatMap(child => extract(child, !inside))
    const isKey = isKeyNext && node.type === 'paragraph'
    isKeyNext &&= !isKey
    return [{ ...node, children: isKey ? [createText(KEY_SENTENCE), ...children] : children } as Nodes]
  }

  const blocks = moveHeadingsToSlideStart(article).flatMap(splitAtSkip)
  /** Returns the line of the content right below a standalone directive, unless it is a heading. */
  function findNextContentLine(offset: number): number | undefined {
    const { children } = article.tree
    const at = children.findLastIndex(({ position }) => (position?.start.offset ?? Infinity) <= offset)
    const next = children[at]?.type === 'html' ? children.slice(at).find(({ type }) => type !== 'html') : undefined
    return next && next.type !== 'heading' ? getStartLine(next, article) : undefined
  }
  return blocks.map((block, i): SourceBlock => {
    // A rule next to a heading doesn't start another slide.
    const isBetween = [i - 1, i + 1].every(at => blocks[at] && blocks[at].type !== 'heading')
    if (isBetween && isSlideBreak(block, article))
      directives.push({
        break: true,
        config: {},
        line: getStartLine(block, article),
        offset: block.position!.start.offset!,
      })
    const nodes = extract(block, true) as RootContent[]
    return {
      nodes,
      position: block.position,
      includePath: (block.data?.includes ?? []).map(({ line }) => `${line}/`).join(''),
      directives: directives.splice(0),
      slideDirectives: slideDirectives.splice(0),
      speakerNotes: speakerNotes.splice(0),
    }
  })
}

/** A speaker note or an ordinary comment, as opposed to a `slide:` or `answer:` directive. */
function isNoteOrComment(block: RootContent): boolean {
  return block.type === 'html' && /^\s*<!--(?!\s*(?:slide|answer):)(?:(?!-->)[\s\S])*-->\s*$/.test(block.value)
}

/**
 * Images and notes between a slide separator and a heading belong to that heading: `![bg](pond.png)` in Marp and
 * Deckset. A note is assigned to a slide by its line, so it takes the heading's position.
 */
function moveHeadingsToSlideStart(article: ParsedBody): RootContent[] {
  const blocks = [...article.tree.children]
  blocks.forEach((block, at) => {
    if (!isSlideBreak(block, article)) return
    const end = blocks.findIndex((next, i) => i > at && !isImageBlock(next) && !isNoteOrComment(next))
    const heading = blocks[end]
    if (end === at + 1 || heading?.type !== 'heading') return
    const moved = blocks
      .slice(at + 1, end)
      .map(next => (isNoteOrComment(next) ? { ...next, position: heading.position } : next))
    blocks.splice(at + 1, end - at, heading, ...moved)
  })
  return blocks
}

/** Whether a block is `---`, Slidev's slide separator. Other rules only separate paragraphs. */
function isSlideBreak({ type, position }: RootContent, { text: markdown }: ParsedBody): boolean {
  return type === 'thematicBreak' && position !== undefined && markdown.startsWith('---', position.start.offset)
}
