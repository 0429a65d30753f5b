import type { Code, PhrasingContent } from 'mdast'
import { text } from '../tree.ts'

const RE_COMMENT = /^\s*(?:\/{2,}|#+|--|;+|\/\*+|<!--)\s*(["'`“]?\p{L}.*)$/u
const RE_DEFINITION
  = /^\s*(?:(?:export|default|public|private|protected|static|async|pub|abstract|final)\s+)*(?:function\*?|class|def|func(?:\s*\([^)]*\))?|fn|struct|interface|type|enum|impl|trait|module|resource|const|let|var)\s+["']?([\w$.-]+)["']?\s*(\(?)/
const RE_METHOD = /^\s*(?:[\w<>[\]:*&,]+\s+){1,5}\*?([\w:~]+)\s*(\()[^;]*$/
/** A line that does something rather than defining it. */
const RE_STATEMENT
  = /^\s*(?:for|if|elif|else|while|until|do|return|switch|case|with|try|catch|except|raise|throw|assert|await|yield|print|echo|puts)\b/
const RE_KEYWORD
  = /^(?:if|for|while|switch|return|else|catch|new|await|typeof|in|of|int|long|short|char|bool|boolean|float|double|auto|unsigned|void|size_t|string)$/
const RE_SHELL = /^(?:sh|shell|bash|zsh|console|terminal|powershell|shell-session|shellsession|fish)?$/i
const RE_COMMAND = /^\s*(?:[$>%#]\s+)?(?:sudo\s+)?([a-z][\w.-]*)((?:\s+[a-z][\w-]*){0,2})(?=\s|$)/
/** An option with a value that can't be a command's name. */
const RE_OPTION = /\s-(?:[a-z]\s+\S+|[\w-]{2,}(?:=\S+|\s+\S*[./"$]\S*)?)/gi
const RE_KIND = /^kind:\s*([A-Z]\w+)/m

/** What a piece of code is about: its first comment, the first thing that it defines, or the command that it runs. */
export function titleOfCode({ value, lang }: Pick<Code, 'value' | 'lang'>): PhrasingContent[] | undefined {
  const lines = value.split('\n').filter(line => line.trim() !== '')
  const comments = lines.slice(0, 3).map(line => commentIn(line))
  const opening = commentFrom(lines, comments.findIndex(words => words !== undefined))
  // "Pump waters the beds", above `type Pump`, says what a name means that stands for itself.
  const name = definitionIn(lines.slice(0, 12))
  if (opening && name && opening.split(' ')[0] === name.replace('()', ''))
    return [{ type: 'inlineCode', value: name }]
  if (opening)
    return [text(opening.charAt(0).toUpperCase() + opening.slice(1))]
  const kind = RE_KIND.exec(value)?.[1]
  if (kind)
    return [text(kind)]
  if (name)
    return [{ type: 'inlineCode', value: name }]
  const file = comments.find(words => words && /^[\w./-]+\.\w{1,5}$/.test(words))
  if (file)
    return [{ type: 'inlineCode', value: file }]
  const command = lang !== undefined && RE_SHELL.test(lang ?? '')
    ? RE_COMMAND.exec((lines[0] ?? '').slice(0, 200).replace(RE_OPTION, ''))
    : null
  return command && (command[2] || /^\s*[$>%]/.test(lines[0]!))
    ? [{ type: 'inlineCode', value: `${command[1]}${command[2]}` }]
    : undefined
}

/** Characters of a comment that reads as a title. */
const comment = { least: 8, most: 90, full: 60 }

function commentIn(line: string): string | undefined {
  return RE_COMMENT.exec(line.slice(0, 200))?.[1]?.replace(/(?:\*\/|-->)\s*$/, '').trim()
}

/** Whether a line of a comment is a remark of its own: the line before had room for more. */
function isAnother(words: string, before: string): boolean {
  return /^\p{Lu}/u.test(words) && before.length < comment.full
}

/** The first sentence of the comment that begins on a line, whole: it may go on below. */
function commentFrom(lines: string[], start: number): string | undefined {
  if (start < 0)
    return undefined
  const comments = lines.slice(start, start + 6).map(commentIn)
  const end = comments.findIndex((words, i) => words === undefined || (i > 0 && isAnother(words, comments[i - 1]!)))
  const words = comments.slice(0, end < 0 ? undefined : end).join(' ')
  const sentence = (/^.*?[^.\d]\.(?=\s+\p{Lu}|$)/u.exec(words)?.[0] ?? words).replace(/[.:]$/, '').trim()
  const isFile = /^[\w./-]+\.\w{1,5}$/.test(sentence)
  return !isFile
    && sentence.length >= comment.least
    && sentence.length <= comment.most
    && /\p{L}{2,}\s+\p{L}{2,}/u.test(sentence)
    ? sentence
    : undefined
}

/** The title of a part of a longer piece: its own, else what it goes on with. */
export function titleOfPart(part: Pick<Code, 'value' | 'lang'>, before: string): PhrasingContent[] | undefined {
  // A remark that began before says nothing by its end.
  const lines = part.value.split('\n')
  const [above, below] = [commentIn(before.split('\n').at(-1)!), commentIn(lines[0]!)]
  const goesOn = above !== undefined && below !== undefined && !isAnother(below, above)
  const first = goesOn ? Math.max(0, lines.findIndex(line => commentIn(line) === undefined)) : 0
  const rest = { ...part, value: lines.slice(first).join('\n') }
  const own = /^\s*[)}\]]/.test(rest.value) ? undefined : titleOfCode(rest) ?? titleOfData(rest)
  const open = own ? undefined : definitionIn(before.split('\n').filter(line => /^\s{0,8}\S/.test(line)).toReversed())
  return own ?? (open ? [{ type: 'inlineCode', value: open }] : undefined)
}

/** The first key of a part of some data under which more stands. */
function titleOfData({ value, lang }: Pick<Code, 'value' | 'lang'>): PhrasingContent[] | undefined {
  const key = /^(?:ya?ml|json[5c]?)$/i.test(lang ?? '')
    ? /^[ \t]*(?:- )?["']?([\w.-]{2,40})["']?:[ \t]*[[{]?$/m.exec(value)?.[1]
    : undefined
  return key ? [{ type: 'inlineCode', value: key }] : undefined
}

/** The first line of those given that defines something: its name. */
function definitionIn(lines: string[]): string | undefined {
  for (const line of lines) {
    if (RE_STATEMENT.test(line))
      continue
    const [, name, call] = RE_DEFINITION.exec(line.slice(0, 200)) ?? RE_METHOD.exec(line.slice(0, 200)) ?? []
    if (name && (name.length > 1 || call) && name.length < 50 && !RE_KEYWORD.test(name))
      return call ? `${name}()` : name
  }
  return undefined
}
