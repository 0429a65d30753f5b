import type { Nodes } from 'mdast'
import type { Article } from '../model/article.ts'
import { locateLine } from '../model/article.ts'
import { normalizeOptionName } from '../model/node-options.ts'
import { getStartLine } from '../model/nodes.ts'
import { isParent } from '../model/tree.ts'
import { listAnswers, listPublicBlocks } from '../transform/public-content.ts'

/** Options that can't matter on a slide, by their normalized names. */
const IRRELEVANT_OPTIONS = [
  // A web page's anchors, buttons and scrolling.
  'id|name|label|class|style|(?:no|code)?copy|frame|wrap|maxheight|codeoverflow|(?:line)?anchors?(?:linenos)?',
  // How a tool runs or tests the code, and prints its results.
  'echo|eval|output|results|warning|message|error|cache|tags|(?:fig|out)(?:width|height|align)',
  String.raw`run|norun|ignore|shouldpanic|compilefail|editable|noplayground|edition\d+`,
  // How a page places and loads a medium. A layout shows all of it, and a player always has its controls.
  'align|valign|border|[hv]space|center|inline|fit|contain|auto|original|figure|figclass|controls(?:list)?|(?:webkit)?playsinline',
  'loading|decoding|preload|fetchpriority|crossorigin|referrerpolicy|srcset|sizes|type|role|aria.+|data.+',
]
const RE_IRRELEVANT = new RegExp(`^(?:${IRRELEVANT_OPTIONS.join('|')})$`)
const RE_CROP_OPTION = /^(?:xywh|crop|clip)$/i
const UNUSED_CROP =
  'crops nothing, so the whole image is public. End its URL with a region, such as #xywh=percent:50,0,50,100'

export function isRelevantOption(name: string): boolean {
  return !RE_IRRELEVANT.test(normalizeOptionName(name))
}

interface UnusedOption {
  name: string
  line: number
  isCrop: boolean
}

/** A node without a position is on its parent's line. */
function listOptions(node: Nodes, parentLine: number, article: Article): UnusedOption[] {
  if (node.data?.private) return []

  const line = node.position ? getStartLine(node, article) : parentLine
  const own = (node.data?.options ?? []).map(({ name }) => ({
    name,
    line,
    isCrop: node.type === 'image' && RE_CROP_OPTION.test(name),
  }))
  return isParent(node) ? [...own, ...node.children.flatMap(child => listOptions(child, line, article))] : own
}

/** Gives each file one notice, which names the options of public content that no pass has taken. */
export function reportUnusedOptions(article: Article): void {
  const blocks = [...listPublicBlocks(article), ...listAnswers(article)]
  const options = blocks.flatMap(block => listOptions(block, article.bodyLine, article))
  for (const { name, line } of options.filter(({ isCrop }) => isCrop))
    article.report.warn(line, `the option ${name} ${UNUSED_CROP}`, 'image-not-cropped')

  const unused = options
    .filter(({ name, isCrop }) => !isCrop && isRelevantOption(name))
    .map(({ name, line }) => ({ name, ...locateLine(article, line) }))
    .toSorted((a, b) => a.line - b.line)

  for (const file of new Set(unused.map(option => option.file))) {
    const firstLines = new Map<string, number>()
    for (const option of unused) {
      if (option.file === file && !firstLines.has(option.name)) firstLines.set(option.name, option.line)
    }

    const [firstLine = 1] = firstLines.values()
    const names = Array.from(firstLines, ([name, line]) => (line === firstLine ? name : `${name} (line ${line})`))
    const subject = names.length > 1 ? 'these options have' : 'this option has'
    article.report.notify(firstLine, `${subject} no effect in Podium: ${names.join(', ')}`, 'unused-option', file)
  }
}
