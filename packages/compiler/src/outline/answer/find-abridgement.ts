/** A model may write a remark in place of what it doesn't change, such as "[... table unchanged ...]". */

const UNCHANGED = [
  String.raw`\b(?:unchanged|unmodified|no changes?|as (?:before|above|is)|for brevity|(?:remains?|stays?) the same)\b`,
  String.raw`\bsame (?:as|table|code|content|drawing|text)\b|\b(?:existing|original|previous) (?:table|code|content|drawing|text|slide)\b`,
  'inchangé|unverändert|wie (?:zuvor|bisher)|sin cambios|sem alteraç|inalterad|invariat|без изменений|不变|変更なし|同上',
]
const RE_UNCHANGED = new RegExp(UNCHANGED.join('|'), 'i')
const CONTENT = '(?:code|table|slide|list|drawing|diagram|svg|content|text|rows?|items?|steps?|shapes?|elements?)'
const RE_OMITTED = new RegExp(
  String.raw`\b(?:(?:rest of|remaining|other|more|keep|existing)(?: \w+)? ${CONTENT}|omitted|truncated|goes here)\b|省略`,
  'i',
)
const RE_ELLIPSIS = /\.{3}|…/
const RE_COMMENT = /^(?:<!--(?!\s*(?:from|adds|slide|model|script|answer)\s*:)|\/\/|\/\*|#(?!#)|--|%%)/i
/** It is neither a link nor a footnote. */
const RE_BRACKETED = /^(?:\[[^\]]*\]|\([^)]*\))\.?$/
/** A sentence may start with an ellipsis too. */
const RE_ELLIPTICAL = /^(?:\.{3}|…)(?:.*(?:\.{3}|…)|.* unchanged)?$/
const RE_TAG_OR_LABEL = /<text\b[^<>]*>[^<>]*|<tspan\b[^<>]*>[^<>]*|<\/tspan>[^<>]*|<(?!!--)[^<>]*>/g
/** Speech may have other remarks in parentheses. */
const RE_SCRIPT_ASIDE = /\[[^[\]]*\]|\((?:\.{3}|…|rest\b|unchanged)[^()]*\)/gi
const MAX_REMARK_LENGTH = 120
const RE_BARE_NOTE = /^[*_]*\p{L}+(?: \p{L}+){0,2}[*_.]*$/u

/** Removes the markup of a list item, a quotation, a table row and emphasis. */
function unwrapLine(line: string): string {
  if (line.length > MAX_REMARK_LENGTH) return ''
  return line.replace(/^[\s>|]*(?:[-+*] |\d+\. )?[*_]*|[\s|*_]+$/g, '').replace(/^\\(?=\[)/, '')
}

function isAside(text: string): boolean {
  return RE_BRACKETED.test(text) || RE_ELLIPTICAL.test(text)
}

/** Whether a line stands for other content, whatever the slide had before. */
export function isOmissionNote(line: string): boolean {
  const text = unwrapLine(line)
  return isAside(text) && RE_UNCHANGED.test(text)
}

/** Whether a text says nothing more than "unchanged", with or without brackets. */
export function isOnlyOmissionNote(text: string): boolean {
  return isOmissionNote(text) || (RE_BARE_NOTE.test(text) && RE_UNCHANGED.test(text))
}

/** An ellipsis alone is the usual way to cut code, but not a table or a list. */
function mayBeOmissionNote(line: string, isCode: boolean): boolean {
  const text = unwrapLine(line)
  if (!isCode && RE_ELLIPSIS.test(text) && (isAside(text) || RE_COMMENT.test(text))) return true
  if (!isCode && text.startsWith('[') && isAside(text)) return true
  if (isAside(text) || RE_COMMENT.test(text)) return RE_UNCHANGED.test(text) || RE_OMITTED.test(text)

  return !isCode && isOnlyOmissionNote(line)
}

function listLines(text: string): string[] {
  return text
    .split('\n')
    .map(line => line.trim())
    .filter(Boolean)
}

/** Finds a new line that stands for lines which the earlier version of a slide had. */
export function findAbridgedLine(slide: string, earlier: string): string | undefined {
  const lines = listLines(slide)
  const current = new Set(lines)
  const known = new Set(listLines(earlier))
  const hasLostLine = [...known].slice(1).some(line => !current.has(line))

  let isCode = false
  return lines.slice(1).find(line => {
    if (/^(?:```|~~~)/.test(line)) isCode = !isCode
    if (known.has(line)) return false
    return isOmissionNote(line) || (hasLostLine && lines.length <= known.size && mayBeOmissionNote(line, isCode))
  })
}

/** Finds a new remark that stands for a part of a script. */
export function findAbridgedSpeech(script = '', earlier = ''): string | undefined {
  return script.match(RE_SCRIPT_ASIDE)?.find(aside => isOmissionNote(aside) && !earlier.includes(aside))
}

/** Finds a comment or loose text that stands for shapes which the earlier version of a drawing had. */
export function findAbridgedShapes(drawing: string, earlier: string): string | undefined {
  const countShapes = (source: string) => source.match(/<\w/g)?.length ?? 0
  if (countShapes(drawing) >= countShapes(earlier)) return undefined

  const labels = Array.from(drawing.matchAll(/>([^<>]+)<\/text>/g), ([, label]) => label!)
  const note = labels.find(label => isOmissionNote(label) && !earlier.includes(label))
  const remarks = listLines(drawing.replace(RE_TAG_OR_LABEL, '\n'))
  return note ?? remarks.find(line => !earlier.includes(line) && mayBeOmissionNote(line, false))
}
