/** The fenced divs of a Carpentries lesson, such as `::: challenge`, and Quarto's callouts. */
import type { List, ListItem, RootContent } from 'mdast'
import type { LessonDiv } from '../../model/mdast.ts'
import type { BodyContext } from '../context.ts'
import { withData } from '../../model/nodes.ts'
import { createCodeLineTest } from '../scanner/find-code.ts'

const RE_FENCE = /^[ \t]*:{3,}(?!:)(.*)$/
const NAMES =
  'objectives|questions|keypoints|prereq|checklist|challenge|discussion|solution|hint|callout|spoiler|testimonial'
/** `challenge`, `{.challenge}` or `{#id .callout-tip}`. */
const RE_NAME = new RegExp(String.raw`^(${NAMES})$|^\{(?:[^{}]* )?\.(${NAMES})(?:-[a-z]+)?[ }]`)

/** A div and its fences' lines, from 1. */
interface DivRange extends LessonDiv {
  first: number
  last: number
}

/** Records the divs around each block. The dialects remove the fences, so they are read from the text before that. */
export function markLessonDivs(blocks: RootContent[], { publicText }: BodyContext): RootContent[] {
  if (!publicText.includes(':::')) return blocks

  const ranges = findDivs(publicText)
  const separated = blocks.flatMap(block => (block.type === 'list' ? splitAtFences(block, ranges) : [block]))

  return separated.map(block => {
    const line = block.position?.start.line ?? 0
    const divs = ranges
      .filter(({ first, last }) => first <= line && line < last)
      .map(({ name, index }) => ({ name, index }))
    return divs.length > 0 ? withData(block, { divs }) : block
  })
}

/** Without the fence between them, two lists were parsed as one. */
function splitAtFences(list: List, ranges: DivRange[]): RootContent[] {
  const fences = ranges.flatMap(({ first, last }) => [first, last])
  const groups: ListItem[][] = []
  let previousLine = Infinity

  for (const item of list.children) {
    const line = item.position?.start.line ?? 0
    if (groups.length === 0 || fences.some(fence => previousLine < fence && fence < line)) groups.push([])
    groups.at(-1)!.push(item)
    previousLine = line
  }
  if (groups.length < 2) return [list]

  return groups.map((children, at) => ({
    ...list,
    children,
    start: at === 0 ? list.start : undefined,
    position: { start: children[0]!.position!.start, end: children.at(-1)!.position!.end },
  }))
}

/** Lists the closed divs, outer ones first. */
function findDivs(text: string): DivRange[] {
  const isCode = createCodeLineTest(text)
  const open: { name: string | undefined; first: number }[] = []
  const closed: Omit<DivRange, 'index'>[] = []

  for (const [at, line] of text.split('\n').entries()) {
    const info = RE_FENCE.exec(line)?.[1]
      ?.replace(/:+\s*$/, '')
      .trim()
    if (info === undefined || isCode(at)) continue

    if (info === '') {
      const div = open.pop()
      if (div?.name) closed.push({ name: div.name, first: div.first, last: at + 1 })
    } else {
      const [, bare, inBraces] = RE_NAME.exec(info) ?? []
      open.push({ name: bare ?? inBraces, first: at + 1 })
    }
  }

  return closed.toSorted((a, b) => a.first - b.first).map((div, index) => ({ ...div, index }))
}
