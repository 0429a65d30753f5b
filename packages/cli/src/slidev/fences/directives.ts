/** Tells Podium's `%%` directives in a fence from comments, which are private. */
import { stripDiagramComments } from '#compiler/utils'

/** The props of `<Diagram>` that a fence's directives stand for. */
export interface DiagramProps {
  steps?: string[][]
  highlight?: string[]
  numbered?: boolean
}

/** Captures the line, so that `split` returns it. */
const RE_COMMENT_LINE = /^([ \t]*%%(?!\{).*)$/m

const RE_ID_DIRECTIVE = /^%% (?:(?:step|highlight|rows)[ \t]([^:]+)|symbol (\S+) \S+$)/
const RE_OPTION = /^%% (?:captions|numbered|keep direction|clicks steps|clicks (?:[\d,|* -]|all)+)$/
const RE_STEP_CAPTION = /^[ \t]*%% step [^:\n]+:[ \t]+\S/m
const RE_QUESTION = /^[ \t]*%% question /m
const RE_NUMBERED = /^[ \t]*%% numbered[ \t]*$/m
const RE_HIGHLIGHT = /^[ \t]*%% highlight[ \t]+(\S.*)/m
const RE_PROSE = /%%.*|^[ \t]*acc(?:Title|Descr)\b.*|"[^"\n]*"|\[[^\]\n]*\]/gm
/** A dash belongs to an ID unless it starts an arrow. */
const RE_ID = /[\p{L}\p{N}_]+(?:[-.][\p{L}\p{N}_]+)*/gu
const RE_WORD = /[\p{L}\p{N}_]+/gu

/**
 * Tells `%% step api db` from a remark such as `%% step two is slow`. Most of the IDs are enough, so that a directive
 * survives the removal of a node.
 */
function hasKnownIds(list: string, source: string): boolean {
  const code = source.replace(RE_PROSE, ' ')
  const known = new Set([...(code.match(RE_ID) ?? []), ...(code.match(RE_WORD) ?? [])])
  const ids = list.match(RE_ID) ?? []
  return ids.filter(id => known.has(id)).length > ids.length / 2
}

/** A directive with free text counts only in a diagram that shows the text. */
function isDirective(comment: string, source: string): boolean {
  if (comment.startsWith('%% words ')) return RE_STEP_CAPTION.test(source)
  if (comment.startsWith('%% question ')) return RE_NUMBERED.test(source)
  if (comment.startsWith('%% answer '))
    return RE_NUMBERED.test(source) || (RE_STEP_CAPTION.test(source) && !RE_QUESTION.test(source))

  const [, ids, participant] = RE_ID_DIRECTIVE.exec(comment) ?? []
  const list = ids ?? participant
  return list === undefined ? RE_OPTION.test(comment) : hasKnownIds(list, source)
}

/** Removes every comment but the directives. Each line keeps its number. */
export function keepDirectives(source: string): string {
  const filter = (part: string) => {
    if (!RE_COMMENT_LINE.test(part)) return stripDiagramComments(part)
    return isDirective(part.trim(), source) ? part : ''
  }
  return source.split(RE_COMMENT_LINE).map(filter).join('')
}

/** Lists the zero-based lines that start like a directive but name other IDs than the diagram's. */
export function findIgnoredDirectives(source: string): number[] {
  return source
    .split('\n')
    .map(text => text.trim())
    .flatMap((text, line) => (RE_ID_DIRECTIVE.test(text) && !isDirective(text, source) ? line : []))
}

/** Reads the props that don't depend on the drawing. */
export function readProps(source: string): DiagramProps {
  return { highlight: RE_HIGHLIGHT.exec(source)?.[1]?.trim().split(/\s+/), numbered: RE_NUMBERED.test(source) }
}

export function formatDiagramTag(name: string, { steps, highlight, numbered }: DiagramProps = {}): string {
  const bind = (prop: string, value?: unknown[]) =>
    value && `:${prop}='${JSON.stringify(value).replaceAll("'", '\\u0027')}'`
  const attributes = [`name="${name}"`, bind('steps', steps), bind('highlight', highlight), numbered && 'numbered']
  return `<Diagram ${attributes.filter(Boolean).join(' ')} />`
}
