/** The source as plain text, for the author's own view. It includes private content: outputs use `lesson.ts`. */
import type { Nodes } from 'mdast'
import type { SourcePassage, SourceRange } from '#compiler/source'
import type { EditorPassage } from './types.ts'
import { extractFormulas, parseCached, renderFormula, toPlainText } from '#compiler/source'
import { toSubscript, toSuperscript } from '#compiler/utils'

const RE_COMMENT = /<!--[\s\S]*?-->/g
/** A formula's index, and the padding for its further lines. */
const RE_FORMULA_PLACEHOLDER = /\uFDD2(\d+)\uFDD3(?:\s*\uFDD4)*/g
/** A reference-style link or image, or a footnote reference. */
const RE_REFERENCE = /!?\[([^[\]^][^[\]]*)\]\[[^[\]]*\]|\[\^[^[\]\s]+\](?!:)/g
const RE_SCRIPT = /<(sup|sub)>([^<]*)<\/\1>/g
/** Delimiters of emphasis that starts or ends in another sentence. */
const RE_UNPAIRED_EMPHASIS = /(?<!\S)(?:\*{1,3}|_{1,3})(?=[^\s*_])|(?<=[^\s*_])(?:\*{1,3}|_{1,3})(?!\S)/g

/** Parses Markdown. Returns the tree and a function that converts its nodes to plain text. */
function parseFragment(text: string): { tree: Nodes; read: (node: Nodes | Nodes[]) => string } {
  const cleaned = text
    .replaceAll(RE_COMMENT, '')
    .replaceAll(RE_REFERENCE, (_, words = '') => words)
    .replaceAll(RE_SCRIPT, (_, tag, words: string) =>
      (tag === 'sup' ? toSuperscript : toSubscript)(words).replace(/^[_^]/, ''),
    )
  const hidden = extractFormulas(cleaned, () => undefined)
  const words = hidden.formulas.map(formula => renderFormula(formula, new Map())?.words ?? formula.source)
  return {
    tree: parseCached(hidden.text),
    read: node =>
      toPlainText(node)
        .replaceAll(RE_UNPAIRED_EMPHASIS, '')
        .replaceAll(RE_FORMULA_PLACEHOLDER, (_, at: string) => words[Number(at)]!),
  }
}

function stripMarkup(text: string): string {
  const { tree, read } = parseFragment(text)
  return read(tree)
}

const isList = (node: Nodes) => node.type === 'list'

/** Returns a list's items depth first. */
function flattenListItems(list: Nodes): Nodes[][] {
  const items = 'children' in list ? (list.children as Nodes[]) : []
  return items.flatMap(item => {
    const blocks = 'children' in item ? (item.children as Nodes[]) : []
    return [blocks.filter(block => !isList(block)), ...blocks.filter(isList).flatMap(flattenListItems)]
  })
}

/** Block types that are shown as a single text. */
const TEXT_BLOCK_TYPES = new Set(['paragraph', 'blockquote', 'footnoteDefinition'])

/** Adds the plain text of each sentence, item or cell to a passage. Returns an empty list for a link definition. */
export function toEditorPassages(source: string, passage: SourcePassage): EditorPassage[] {
  const getSource = ({ start, end }: SourceRange) => source.slice(start, end)
  if (passage.kind === 'paragraph')
    return [{ ...passage, words: passage.sentences.map(sentence => stripMarkup(getSource(sentence))) }]
  if (passage.kind === 'code') return [{ ...passage, words: [] }]
  const { tree, read } = parseFragment(getSource(passage))
  const [block] = 'children' in tree ? (tree.children as Nodes[]) : []
  if (passage.kind === 'heading') return [{ ...passage, words: [read(tree)] }]
  if (block?.type === 'definition') return []
  if (block?.type === 'list') return [{ ...passage, words: [], items: flattenListItems(block).map(read) }]
  if (block?.type === 'table')
    return [{ ...passage, words: [], rows: block.children.map(row => row.children.map(read)) }]
  // An image's alt text is already shown below it.
  const isText = block && TEXT_BLOCK_TYPES.has(block.type) && !/^!\[[^\]]*\]\(/.test(getSource(passage))
  return [{ ...passage, words: isText ? [read(tree)] : [] }]
}
