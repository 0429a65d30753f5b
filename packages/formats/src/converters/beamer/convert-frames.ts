/** Turns the frames in pandoc's syntax tree into sections, which the compiler keeps on one slide each. */
import { maskInertText } from '../mask-latex.ts'
import { PAUSE, RE_MARKERS, TABLE_OF_CONTENTS } from './markers.ts'

type Attributes = [id: string, classes: string[], pairs: string[][]]

/** The nodes of pandoc's JSON that matter here. Others pass through. */
type PandocNode =
  | { t: 'Div' | 'Span'; c: [Attributes, PandocNode[]] }
  | { t: 'Header'; c: [level: number, Attributes, PandocNode[]] }
  | { t: 'Para' | 'Plain' | 'Strong' | 'Emph'; c: PandocNode[] }
  | { t: 'BulletList'; c: PandocNode[][] }
  | { t: 'DefinitionList'; c: [term: PandocNode[], definitions: PandocNode[][]][] }
  | { t: 'RawBlock'; c: [format: string, text: string] }
  | { t: 'Str'; c: string }
  | { t: 'Space' | 'SoftBreak' | 'LineBreak' | 'OrderedList' }

type Header = Extract<PandocNode, { t: 'Header' }>

/** The levels that pandoc gives to `\frametitle` and `\framesubtitle`. */
const TITLE_LEVEL = 3
const SUBTITLE_LEVEL = 4
const RE_ONLY_FRAMES = /\\documentclass\s*\[[^[\]]*\bignorenonframetext\b/

function createRaw(markdown: string): PandocNode {
  return { t: 'RawBlock', c: ['markdown', `${markdown}\n`] }
}

const PAUSE_DIRECTIVE = createRaw('<!-- slide: pause -->')

function isDiv(node: PandocNode, name: string): boolean {
  return node.t === 'Div' && node.c[0][1].includes(name)
}

function isSpace({ t }: PandocNode): boolean {
  return t === 'Space' || t === 'SoftBreak' || t === 'LineBreak'
}

function hasMarker(node: PandocNode, marker: string): boolean {
  return JSON.stringify(node).includes(marker)
}

/** Ends of a paragraph lose their spaces and line breaks. */
function createParagraph(inlines: PandocNode[]): PandocNode[] {
  const isText = (node: PandocNode) => !isSpace(node) && !(node.t === 'Strong' && node.c.length === 0)
  const trimmed = inlines.slice(inlines.findIndex(isText), inlines.findLastIndex(isText) + 1)
  return trimmed.length > 0 ? [{ t: 'Para', c: trimmed }] : []
}

/** Splits a paragraph at its pauses, except within a sentence. */
function splitAtPauses(inlines: PandocNode[]): PandocNode[] {
  const blocks: PandocNode[] = []
  let run: PandocNode[] = []
  let isBetweenSentences = true

  const nodes = inlines.flatMap((node): PandocNode[] =>
    node.t === 'Str' ? node.c.split(new RegExp(`(${PAUSE})`)).flatMap(c => (c ? { t: 'Str', c } : [])) : [node],
  )
  const isPause = (node: PandocNode) => node.t === 'Str' && node.c === PAUSE
  const lastText = nodes.findLastIndex(node => !isSpace(node) && !isPause(node))

  for (const [at, node] of nodes.entries()) {
    if (!isPause(node)) {
      run.push(node)
      if (node.t === 'LineBreak') isBetweenSentences = true
      else if (!isSpace(node)) isBetweenSentences = node.t === 'Str' && /[.!?。]$/.test(node.c)
    } else if (isBetweenSentences || at > lastText) {
      blocks.push(...createParagraph(run), PAUSE_DIRECTIVE)
      run = []
    }
  }
  return [...blocks, ...createParagraph(run)]
}

/** Keeps a theorem's label, which `\ref` links to. */
function addAnchor(blocks: PandocNode[], id: string): PandocNode[] {
  const [first, ...rest] = blocks
  if (!id || first?.t !== 'Para') return blocks

  return [{ t: 'Para', c: [...first.c, { t: 'Span', c: [[id, [], []], []] }] }, ...rest]
}

/** Unwraps environments, which only position their content. */
function flatten(blocks: PandocNode[]): PandocNode[] {
  return blocks.flatMap(block => {
    if (block.t === 'Para' || block.t === 'Plain') return splitAtPauses(block.c)
    if (block.t !== 'Div') return [block]
    return isDiv(block, 'columns') ? convertColumns(block.c[1]) : addAnchor(flatten(block.c[1]), block.c[0][0])
  })
}

/** `\column` leaves an empty div, so a column lasts until the next one. */
function convertColumns(blocks: PandocNode[]): PandocNode[] {
  const columns: PandocNode[][] = [[]]
  for (const block of blocks) {
    if (isDiv(block, 'column')) columns.push([])
    // A column can't appear on a click, or contain others.
    columns.at(-1)!.push(...flatten([block]).filter(({ t }) => t !== 'RawBlock'))
  }

  const filled = columns.filter(column => column.length > 0)
  if (filled.length < 2) return filled.flat()

  const panes = filled.flatMap(column => [createRaw('::: column'), ...column, createRaw(':::')])
  return [createRaw(':::: columns'), ...panes, createRaw('::::')]
}

/** A pause needs content on both sides. */
function removeIdlePauses(blocks: PandocNode[]): PandocNode[] {
  const last = blocks.findLastIndex(block => block !== PAUSE_DIRECTIVE)
  return blocks.filter(
    (block, at) => block !== PAUSE_DIRECTIVE || (at > 0 && at < last && blocks[at - 1] !== PAUSE_DIRECTIVE),
  )
}

/** Returns the text of a paragraph that is only bold, such as a block's title. */
function readLabel(block: PandocNode): PandocNode[] | undefined {
  const [first, ...rest] = block.t === 'Para' ? block.c : []
  return first?.t === 'Strong' && rest.length === 0 ? first.c : undefined
}

/** A frame without a title takes that of its first block. For an empty heading, the compiler shows the section's. */
function convertFrame(frame: PandocNode, level: number, contents: PandocNode[]): PandocNode[] {
  const blocks = flatten([frame]).flatMap(block => (hasMarker(block, TABLE_OF_CONTENTS) ? contents : [block]))
  const headers = blocks.filter(block => block.t === 'Header')
  const title = headers.findLast(({ c }) => c[0] === TITLE_LEVEL)

  const toText = ({ c: [depth, , text] }: Header) =>
    text.length > 0 ? createParagraph([{ t: depth === SUBTITLE_LEVEL ? 'Emph' : 'Strong', c: text }]) : []
  const subtitles = headers.filter(header => header !== title).flatMap(toText)
  const content = removeIdlePauses(blocks.filter(block => block.t !== 'Header'))
  const label = title || content.length < 2 ? undefined : readLabel(content[0]!)
  const body = label ? removeIdlePauses(content.slice(1)) : content
  // The cover replaces the title page.
  if (body.length === 0 && (!title || hasMarker(frame, TABLE_OF_CONTENTS))) return []

  const isIncremental = body.some(block => block.t.endsWith('List') && hasMarker(block, PAUSE))
  const directives = isIncremental ? [createRaw('<!-- slide: incremental -->')] : []
  return [{ t: 'Header', c: [level, ['', [], []], title?.c[2] ?? label ?? []] }, ...directives, ...subtitles, ...body]
}

/** Rewrites the nodes that Markdown doesn't have. */
function simplifyNode(node: PandocNode): PandocNode {
  if (node.t === 'Span' && node.c[0][1].includes('alert')) return { t: 'Strong', c: node.c[1] }
  if (node.t !== 'DefinitionList') return node

  const items = node.c.map(([term, definitions]): PandocNode[] => {
    const [first, ...rest] = definitions.flat()
    const name: PandocNode[] = [{ t: 'Strong', c: term }, { t: 'Space' }]
    if (first?.t === 'Para' || first?.t === 'Plain') return [{ t: 'Plain', c: [...name, ...first.c] }, ...rest]
    return [{ t: 'Plain', c: name }, ...definitions.flat()]
  })
  return { t: 'BulletList', c: items }
}

/** Lifts frames out of the environments around them. */
function listTopBlocks(blocks: PandocNode[]): PandocNode[] {
  return blocks.flatMap(block => (block.t === 'Div' && !isDiv(block, 'frame') ? listTopBlocks(block.c[1]) : [block]))
}

/**
 * @param json the document, as pandoc read it from `source`
 * @param source the result of `prepareLatex`
 */
export function convertFrames(json: string, source: string): string {
  const document: { meta: Record<string, unknown>; blocks: PandocNode[] } = JSON.parse(json, (_, value) =>
    value?.t ? simplifyNode(value) : value,
  )
  const hasOnlyFrames = RE_ONLY_FRAMES.test(maskInertText(source))
  const topBlocks = listTopBlocks(document.blocks)

  const sections = topBlocks.flatMap((block): PandocNode[][] =>
    block.t === 'Header' && block.c[0] === 1 && !block.c[1][1].includes('unnumbered')
      ? [[{ t: 'Plain', c: block.c[2] }]]
      : [],
  )
  const contents: PandocNode[] = sections.length > 0 ? [{ t: 'BulletList', c: sections }] : []

  // A frame before the first section isn't a section itself.
  let level = sections.length > 0 ? 1 : 0
  const blocks = topBlocks.flatMap(block => {
    if (block.t === 'Div') return convertFrame(block, level + 1, contents)
    if (block.t !== 'Header') return hasOnlyFrames ? [] : flatten([block])

    level = Math.max(block.c[0], 0)
    return [block]
  })

  const meta = { ...document.meta, institute: document.meta.address, density: { t: 'MetaString', c: 'slides' } }
  return JSON.stringify({ ...document, meta, blocks }).replaceAll(RE_MARKERS, '')
}
