import type { Code, PhrasingContent } from 'mdast'
import { createText } from '../../model/nodes.ts'

const RE_COMMENT = /^\s*(?:\/{2,}|#+|--|;+|\/\*+|<!--)\s*(["'`“]?\p{L}.*)$/u
const RE_DEFINITION =
  /^\s*(?:(?:export|default|public|private|protected|static|async|pub|abstract|final)\s+)*(?:function\*?|class|def|func(?:\s*\([^)]*\))?|fn|struct|interface|type|enum|impl|trait|module|resource|const|let|var)\s+["']?([\w$.-]+)["']?\s*(\(?)/
const RE_METHOD = /^\s*(?:[\w<>[\]:*&,]+\s+){1,5}\*?([\w:~]+)\s*(\()[^;]*$/
/** A variable names the code only if it holds a function. */
const RE_VARIABLE = /^\s*(?:const|let|var)\s/
const RE_FUNCTION_VALUE = /=\s*(?:async\s*)?(?:function\b|(?:\([^()]*\)|\w+)\s*=>)/
/** A statement, as opposed to a definition. */
const RE_STATEMENT =
  /^\s*(?:for|if|elif|else|while|until|do|return|switch|case|with|try|catch|except|raise|throw|assert|await|yield|new|print|echo|puts)\b/
/** Keywords and placeholder names. */
const RE_KEYWORD =
  /^(?:foo|bar|baz|if|for|while|switch|return|else|catch|new|await|typeof|in|of|int|long|short|char|bool|boolean|float|double|auto|unsigned|void|size_t|string)$/
const RE_FILE = /^[\w./-]+\.\w{1,5}$/
const RE_KIND = /^kind:\s*([A-Z]\w+)/gm

/** Derives a title from an opening comment, or from the only thing that the code defines. */
export function getCodeTitle({ value }: Pick<Code, 'value'>): PhrasingContent[] | undefined {
  const lines = value.split('\n').filter(line => line.trim() !== '')
  const name = findOnlyDefinition(lines)
  const comment = parseComment(lines[0] ?? '') ?? ''
  if (RE_FILE.test(comment)) return [{ type: 'inlineCode', value: comment }]
  // With several comments, the first describes only the first step.
  const hasLaterComment = lines.some((line, i) => i > 0 && isTopLevelComment(line) && !isTopLevelComment(lines[i - 1]!))
  const opening = hasLaterComment ? undefined : readFirstSentence(lines)
  // For a doc comment such as "Pump waters the beds" above `type Pump`, the name alone is the title.
  if (opening && opening.split(' ')[0] !== name?.replace('()', ''))
    return [createText(opening.charAt(0).toUpperCase() + opening.slice(1))]
  const [kind, otherKind] = [...value.matchAll(RE_KIND)].map(([, found]) => found)
  if (kind && !otherKind) return [createText(kind)]
  return name ? [{ type: 'inlineCode', value: name }] : undefined
}

function isTopLevelComment(line: string): boolean {
  return /^(?:\/\/|\/\*|#|--|;|<!--)/.test(line)
}

/** Length limits for a comment used as a title, and the length at which a comment line counts as full. */
const COMMENT_LENGTH = { min: 8, max: 70, full: 60 }

function parseComment(line: string): string | undefined {
  return RE_COMMENT.exec(line.slice(0, 200))?.[1]
    ?.replace(/(?:\*\/|-->)\s*$/, '')
    .trim()
}

/** Whether a line starts a new comment: it is capitalized, and the previous line was not full. */
function startsNewComment(commentText: string, before: string): boolean {
  return /^\p{Lu}/u.test(commentText) && before.length < COMMENT_LENGTH.full
}

/** Returns the first sentence of the opening comment, which may span several lines. */
function readFirstSentence(lines: string[]): string | undefined {
  const comments = lines.slice(0, 6).map(parseComment)
  const end = comments.findIndex(
    (commentText, i) => commentText === undefined || (i > 0 && startsNewComment(commentText, comments[i - 1]!)),
  )
  const commentText = comments.slice(0, end < 0 ? undefined : end).join(' ')
  const sentence = (/^.*?[^.\d]\.(?=\s+\p{Lu}|$)/u.exec(commentText)?.[0] ?? commentText).replace(/[.:]$/, '').trim()
  // Commented-out code and tool options aren't sentences.
  return !/[=(){}<>`]|: |^(?:include|define|import|eslint)/.test(sentence) &&
    sentence.length >= COMMENT_LENGTH.min &&
    sentence.length <= COMMENT_LENGTH.max &&
    /\p{L}{2,}\s+\p{L}{2,}/u.test(sentence)
    ? sentence
    : undefined
}

/** Derives a title for the lines `from` to `to` of split code, if they are a unit of their own. */
export function getCodePartTitle(lines: string[], from: number, to: number): PhrasingContent[] | undefined {
  const isBoundary = (at: number) => lines[at - 1]?.trim() === '' || /^---\s*$/.test(lines[at] ?? '')
  const next = lines.findIndex((line, at) => at >= to && line.trim() !== '')
  const isUnit = [from, next].every(at => at < 0 || (isBoundary(at) && !/^[\s)}\]]/.test(lines[at]!)))
  return isUnit ? getCodeTitle({ value: lines.slice(from, to).join('\n') }) : undefined
}

/** Returns the name of a function or type, if the lines contain no other top-level statement. */
function findOnlyDefinition(lines: string[]): string | undefined {
  const code = lines.filter(line => !isTopLevelComment(line) && !/^(?:@| \*)/.test(line))
  const [line = '', ...rest] = code
  if (/^\s/.test(line) || rest.some(other => !/^(?:[\s{})\]]|end\b)/.test(other))) return undefined
  if (RE_STATEMENT.test(line) || (RE_VARIABLE.test(line) && !RE_FUNCTION_VALUE.test(line))) return undefined
  const [, name, call] = RE_DEFINITION.exec(line.slice(0, 200)) ?? RE_METHOD.exec(line.slice(0, 200)) ?? []
  if (!name || (name.length === 1 && !call) || name.length >= 50 || RE_KEYWORD.test(name)) return undefined
  return call ? `${name}()` : name
}
