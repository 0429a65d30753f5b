import type { Code, Nodes, RootContent, Text } from 'mdast'
import type { IncludeOrigin } from '../../model/mdast.ts'
import type { BodyContext } from '../context.ts'
import type { RegionLine } from './extract-region.ts'
import type { Include } from './parse-include.ts'
import type { FileLines, FileProblem } from './read-file-lines.ts'
import { RE_MARKDOWN } from '../../model/markdown-name.ts'
import { createText, getEndLine, getStartLine, setPosition, withData } from '../../model/nodes.ts'
import { INCLUDE_END, INCLUDE_START } from '../../model/sentinel-characters.ts'
import { rewriteTree } from '../../model/tree.ts'
import { replaceCodeLines } from '../../text/code/line-marks.ts'
import { getLanguageDisplayName } from '../../text/code/resolve-language.ts'
import { readCodeMarks } from '../code/read-code-marks.ts'
import { toArticleLine } from '../context.ts'
import { selectDialects } from '../dialects/select-dialects.ts'
import { splitFrontMatter } from '../frontmatter/frontmatter.ts'
import { normalizeSource } from '../normalize-source.ts'
import { findExposedLines } from '../privacy/find-exposed-lines.ts'
import { balanceRangeMarkers } from '../privacy/range-markers.ts'
import { reportTag } from '../report-problems.ts'
import { checkInclude } from './check-include.ts'
import { parseFenceFile } from './parse-fence-file.ts'
import { getFileLanguage, parseInclude } from './parse-include.ts'
import { readFileLines } from './read-file-lines.ts'

const RE_PLACEHOLDER = new RegExp(`${INCLUDE_START}(\\d+)${INCLUDE_END}`, 'g')
const RE_BLOCK_PLACEHOLDER = new RegExp(`^<!--${INCLUDE_START}(\\d+)${INCLUDE_END}-->$`)
/** Include syntax inside code blocks, and the languages in which it may be a literal example. */
const RE_IN_CODE = /^(?:\{\{#|;?-+8<|\{[!*])/
const RE_EXAMPLE_LANGUAGE = /^(?:$|te?xt|plain|md|markdown|html)/i
/** Maximum length of a file included inside a sentence, such as a version number. */
const MAX_INLINE = 80
/** Stops circular includes. */
const MAX_INCLUDE_DEPTH = 3

const TOO_LONG_INLINE = `a sentence can include one line of up to ${MAX_INLINE} characters. Put the include on a line of its own`
const TOO_DEEP: FileProblem = {
  problem: `included files can be nested ${MAX_INCLUDE_DEPTH} levels deep. Include it from a file higher up, and check that no file includes itself`,
  isUnread: true,
}

interface IncludeContext extends BodyContext {
  readCachedLines: (source: string, inclusion: Include) => string[]
}

/** Replaces include placeholders: Markdown files with their blocks, other files with a code block. */
export function resolveIncludes(blocks: RootContent[], body: BodyContext): RootContent[] {
  const context: IncludeContext = { ...body, readCachedLines: createPublicLinesReader(body) }
  return rewriteTree(blocks, { enter: node => resolveNode(node, context) })
}

function resolveNode(node: Nodes, context: IncludeContext): Nodes[] | undefined {
  if (node.type === 'code' && node.meta === 'literal') return undefined
  if (node.type === 'code' && /\{\{#|-8<-|\{[!*]/.test(node.value)) return includeInCode(node, context)
  if (node.type === 'code' && node.data?.options) return [includeInFence(node, context)]
  if (node.type === 'text' && node.value.includes(INCLUDE_START)) return [includeInText(node, context)]

  const index = node.type === 'html' ? RE_BLOCK_PLACEHOLDER.exec(node.value.trim())?.[1] : undefined
  return index === undefined ? undefined : includeBlocks(context.collected.inclusions[Number(index)]!, node, context)
}

function includeBlocks(inclusion: Include, { position }: Nodes, context: IncludeContext): RootContent[] {
  const file = loadLines(inclusion, context)
  if (!file) return []
  if ('problem' in file) return [{ type: 'code', value: '', position, data: file }]

  const { address, lang } = inclusion
  const { lines, isPart } = file
  const content = joinLines(lines)
  const isMarkdown = RE_MARKDOWN.test(address) && !lang
  const markdown = isMarkdown && isPart ? balanceRangeMarkers(content) : content
  const origin = checkInclude(file, isMarkdown ? 'parsed' : 'verbatim', context)

  // The lines of `markdown` and of the file count from 1.
  const addedLines = markdown.slice(0, markdown.indexOf(content)).split('\n').length - 1
  const toFileLine = (line: number) => (lines[Math.min(line - addedLines, lines.length) - 1]?.line ?? 0) + 1
  const place = (node: RootContent, first: number, last: number, isAccepted?: boolean): RootContent => {
    const range = { first: toFileLine(first), last: toFileLine(last) }
    return markIncluded(setPosition([node], position)[0]!, [{ ...origin, range, isCode: !isMarkdown, isAccepted }])
  }
  if (!isMarkdown) return [place(createCode(inclusion, file), 1, lines.length)]

  const included = splitFrontMatter(markdown, context.file)
  const { tree, acceptedLines } = context.readBody(included.body, {
    ...context,
    dialects: selectDialects(included, { file: address, inherited: context.dialects }),
    depth: context.depth + 1,
    bodyLine: toArticleLine(inclusion.line, context),
    describeLine: line => `${address}:${toFileLine(line + included.bodyLine)}`,
  })
  return tree.children.map(block => {
    const first = getStartLine(block, included)
    return place(block, first, getEndLine(block, included), acceptedLines.has(first - included.bodyLine))
  })
}

function createCode({ address, lang, syntax, numbering = [] }: Include, { lines, options = [] }: FileLines): Code {
  const written = syntax === 'snippet' ? [...options, ...numbering] : []
  const language = written.find(({ name, value }) => name === lang || (!value && getLanguageDisplayName(name)))
  const others = written.filter(option => option !== language)

  const code: Code = { type: 'code', lang: lang ?? language?.name ?? getFileLanguage(address), value: joinLines(lines) }
  return readCodeMarks(others.length > 0 ? withData(code, { options: others }) : code)
}

/** A problem is reported later, if the block turns out to be public. */
function includeInFence(node: Code, context: IncludeContext): Code {
  const request = parseFenceFile(node)
  if (!request) return node

  const file = readFileLines(request, context)
  if ('problem' in file)
    return withData(
      { ...node, value: '' },
      { problem: `this code block is empty: ${file.problem}`, options: undefined },
    )

  const { lines, options } = file
  const origin = checkInclude(file, 'verbatim', context)
  const lang = node.lang?.includes('=') && !node.lang.startsWith('{') ? getFileLanguage(origin.address) : node.lang
  const code = withData({ ...node, lang, value: joinLines(lines) }, { options })

  const range = { first: lines[0]!.line + 1, last: lines.at(-1)!.line + 1 }
  return markIncluded(readCodeMarks(code), [{ ...origin, range, isCode: true }])
}

function includeInText({ value }: Text, context: IncludeContext): Text {
  const used: IncludeOrigin[] = []

  const text = value.replace(RE_PLACEHOLDER, (_, index: string) => {
    const inclusion = context.collected.inclusions[Number(index)]!
    const file = loadLines(inclusion, context, true)
    if (!file || 'problem' in file) return ''

    const content = joinLines(file.lines).trim()
    if (content.length > MAX_INLINE || content.includes('\n')) {
      reportMissing(inclusion, TOO_LONG_INLINE, context)
      return ''
    }
    used.push(checkInclude(file, 'verbatim', context))
    return content
  })
  return markIncluded(createText(text), used)
}

/**
 * Handles a code block that contains include lines, as in mdBook and MkDocs. If the file is missing the block is
 * dropped, unless it may be an example of the syntax.
 */
function includeInCode(node: Code, context: IncludeContext): Code[] {
  const used: IncludeOrigin[] = []

  const lines = node.value.split('\n').map((line, index) => {
    const inclusion = parseInclude(line, (node.position?.start.line ?? 1) + index)
    if (!inclusion || !RE_IN_CODE.test(inclusion.tag)) return { line }

    const file = loadLines(inclusion, context)
    if (!file || 'problem' in file) return { line, found: '', problem: file?.problem }

    used.push({ ...checkInclude(file, 'verbatim', context), isCode: true })
    return { line, found: joinLines(file.lines) }
  })
  const isEmpty = lines.every(({ line, found }) => found === '' || line.trim() === '')
  const problem = lines.find(line => line.problem)?.problem
  if (isEmpty && !RE_EXAMPLE_LANGUAGE.test(node.lang ?? ''))
    return problem ? [withData({ ...node, value: '' }, { problem })] : []

  const texts = lines.map(({ line, found }) => (found || line).split('\n'))
  const sourceIndexes = texts.flatMap((text, index) => text.map(() => index))
  const code = replaceCodeLines(withData(node, { problem }), texts.flat(), sourceIndexes)
  return [markIncluded(code.data?.marks ? code : readCodeMarks(code), used)]
}

/**
 * Loads the requested part of a file, without the lines that are private in the whole file. Returns undefined once it has
 * reported a problem. A block gets the problem of its selection instead, which matters only if it is public.
 */
function loadLines(inclusion: Include, context: IncludeContext, isInline = false): FileLines | FileProblem | undefined {
  const { address } = inclusion
  const file = context.depth < MAX_INCLUDE_DEPTH ? readFileLines(inclusion, context) : TOO_DEEP
  if ('problem' in file) {
    if (!file.isUnread && !isInline && !context.isNote) return { problem: `this include is left out: ${file.problem}` }

    reportMissing(inclusion, file.problem, context)
    return undefined
  }

  const { source, lines, isPart } = file
  const isPartOfMarkdown = isPart && RE_MARKDOWN.test(address)
  // Alone, a top heading would count as the title, whose `slide: hide` doesn't reach the sections below it.
  const whole = `${source}\n\n# End`
  const readLines = (markdown: string) => context.readCachedLines(markdown, inclusion)
  const exposed = new Set(isPartOfMarkdown ? findExposedLines(whole, lines, readLines) : [])
  if (exposed.size > 0) {
    const fix = 'To publish it, move it out of the hidden text or note'
    reportTag(inclusion, `leaves out text that is private in ${address}. ${fix}`, 'private-reference', context)
  }

  return { ...file, lines: lines.map(line => (exposed.has(line) ? { ...line, text: '' } : line)) }
}

function reportMissing(inclusion: Include, problem: string, context: BodyContext): void {
  context.collected.hasMissingInclude = true
  reportTag(inclusion, `is left out: ${problem}`, 'include-not-found', context)
}

/** Reads each file once, however many of its parts a body includes. */
function createPublicLinesReader(context: BodyContext): IncludeContext['readCachedLines'] {
  const results = new Map<string, string[]>()

  return (source, { address, line: includeLine }) => {
    const fileContext = {
      ...context,
      tool: undefined,
      dialects: selectDialects({ meta: {}, body: source, bodyLine: 1 }, { file: address, inherited: context.dialects }),
      bodyLine: toArticleLine(includeLine, context),
      describeLine: (line: number) => `${address}:${line + 1}`,
    }
    const lines = results.get(source) ?? context.readPublicLines(normalizeSource(source), fileContext)
    results.set(source, lines)
    return lines
  }
}

function markIncluded<T extends Nodes>(node: T, origins: IncludeOrigin[]): T {
  if (origins.length === 0) return node
  const includes = [...origins, ...(node.data?.includes ?? [])]
  return withData(node, { includes })
}

function joinLines(lines: RegionLine[]): string {
  return lines.map(({ text }) => text).join('\n')
}
