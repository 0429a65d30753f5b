/** In `cp <source> <target>`, Markdown takes both words for HTML, and the first even names an element. */
import type { Html } from 'mdast'
import { OPEN_COMMENT_PATTERN } from '../../model/html-comments.ts'
import { findNodes } from '../../model/tree.ts'
import { applyEdits } from '../../text/apply-edits.ts'
import { isElementName } from '../../text/html-elements.ts'
import { maskCode } from '../scanner/find-code.ts'
import { parseCached } from './parse.ts'

interface Tag {
  name: string
  source: string
  start: number
  /** Where its HTML node starts. Inside a paragraph, each tag is a node. */
  nodeStart: number
}

const RE_TAG_START = /<[a-z]/i
const RE_TAG = /<\/?([a-z][\w-]*)(?=[\s/>])(?:"[^"]*"|'[^']*'|[^<>"'])*>/i
const RE_COMMENT_OR_TAG = new RegExp(`${OPEN_COMMENT_PATTERN}|${RE_TAG.source}`, 'gi')
/** `<table>` or `<table name>`. */
const RE_PLACEHOLDER = /^<[a-z][\w -]*>$/i
const RE_ALWAYS_MARKUP =
  /^<(?:br|hr|wbr|input (?:checked|disabled|readonly|required)|(?:audio|video) (?:autoplay|controls|loop|muted))\b/i

/** Elements whose end tag HTML makes optional, or that authors often leave open. */
const OFTEN_UNCLOSED = new Set(
  `a article aside b blockquote body caption center code col colgroup dd details div dl dt em figcaption figure font footer
  h1 h2 h3 h4 h5 h6 head header html i kbd li main mark ol option p pre rb rp rt section small span strong sub summary
  sup table tbody td tfoot th thead tr u ul`.split(/\s+/),
)
/** Lists and paragraphs are written inline in table cells, so they are text only between words. */
const RE_STRUCTURE = /^(?:p|div|li|[uod]l|d[dt]|t[rdh]|r[bpt])$/
/** Unlike `<table>` or `<code>`, these are unlikely to be the first word of a line. */
const RE_LINE_STYLE = /^(?:center|figcaption|h[1-6]|small)$/
/** Follows a tag that is the subject of its sentence: `<h1> to <h6> are headings`. */
const RE_SENTENCE_REST = /^(?:[,:]| (?:and|is|or|to)) /
const RE_TEXT_STYLE = /^(?:[biu]|em|mark|strong)$/
const RE_TEMPLATE_PART = /^(?:footer|header|summary)$/
const RE_WORD_START = /^[*_]*\p{L}/u
const RE_AFTER_WORD = /[\p{L}\p{N},] $/u
const RE_CONTENT_START = /^(?:<[a-z\d]+>)*(?:[\p{Cased_Letter}\d[]|!\[|<[a-z]+ )|^(?:<[a-z\d]+>){4}/u
const RE_ONLY_TAGS = /^(?:\s|<[^<>]*>)*$/
const RE_END_TAG = /<\/([a-z\d]+)/gi
/** How much of a tag's line is read on either side, in characters. */
const CONTEXT_LENGTH = 200

function listTags(node: Html, text: string): Tag[] {
  const nodeStart = node.position!.start.offset!
  const html = text.slice(nodeStart, node.position!.end.offset)
  return [...html.matchAll(RE_COMMENT_OR_TAG)].flatMap(({ 0: source, 1: name, index }) =>
    name ? [{ name: name.toLowerCase(), source, start: nodeStart + index, nodeStart }] : [],
  )
}

function findUnclosedTags(tags: Tag[]): Set<Tag> {
  const stacks = new Map<string, Tag[]>()

  for (const tag of tags) {
    const stack = stacks.get(tag.name) ?? []
    stacks.set(tag.name, stack)
    if (tag.source.startsWith('</')) stack.pop()
    else stack.push(tag)
  }
  return new Set([...stacks.values()].flat())
}

/** Whether a tag is placed as markup is, rather than as a word. `previous` is the last tag that is markup. */
function opensContent(tag: Tag, previous: Tag | undefined, text: string, closedNames: Set<string>): boolean {
  const { name, source, start, nodeStart } = tag
  const end = start + source.length
  const before = text
    .slice(Math.max(0, start - CONTEXT_LENGTH), start)
    .split('\n')
    .at(-1)!
  const [after = ''] = text.slice(end, end + CONTEXT_LENGTH).split('\n')
  const isOnSameLine = previous !== undefined && previous.start >= start - before.length
  const isInHtmlBlock = previous?.nodeStart === nodeStart
  const followsWord = RE_AFTER_WORD.test(before)

  if (RE_CONTENT_START.test(after) || (isInHtmlBlock && !followsWord)) return true
  if (RE_STRUCTURE.test(name)) return isInHtmlBlock || isOnSameLine || !followsWord
  if (name === 'option') return previous?.source.startsWith('<select') || previous?.source === source
  // A commit message's template has these alone on a line.
  if (RE_ONLY_TAGS.test(before + after)) return !RE_TEMPLATE_PART.test(name) || closedNames.has(name)
  if (before.trim() === '') {
    const stylesText = RE_LINE_STYLE.test(name) || (RE_TEXT_STYLE.test(name) && RE_WORD_START.test(after))
    return (stylesText && !RE_SENTENCE_REST.test(after)) || closedNames.has(name)
  }

  // `<b>bold<b>` lacks a slash.
  return isOnSameLine && previous.name === name && !previous.source.startsWith('</')
}

/**
 * Escapes the tags that are words of the text: those without an end tag and without attribute values.
 * @param text Markdown
 * @param original the same before dialects removed wrappers, possibly only their end tags
 */
export function escapePlaceholders(text: string, original = text): string {
  if (!RE_TAG_START.test(text)) return text

  const withoutCode = maskCode(text, 'markdown')
  const tags = findNodes(parseCached(text), 'html').flatMap(node => listTags(node, withoutCode))
  const unclosed = findUnclosedTags(tags)
  const closedNames = new Set([...original.matchAll(RE_END_TAG)].map(([, name = '']) => name.toLowerCase()))
  const placeholders: Tag[] = []
  let previous: Tag | undefined

  for (const tag of tags.filter(({ name }) => isElementName(name))) {
    const isCandidate = unclosed.has(tag) && RE_PLACEHOLDER.test(tag.source) && !RE_ALWAYS_MARKUP.test(tag.source)
    const isMarkup = !isCandidate || (OFTEN_UNCLOSED.has(tag.name) && opensContent(tag, previous, text, closedNames))
    if (isMarkup) previous = tag
    else placeholders.push(tag)
  }

  return applyEdits(
    text,
    placeholders.map(({ start }) => ({ start, end: start + 1, replacement: '&lt;' })),
  )
}
