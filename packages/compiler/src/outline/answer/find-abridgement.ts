/** A model may write a remark in place of what it doesn't change, such as "[... table unchanged ...]". */

const UNCHANGED = [
  String.raw`\b(?:unchanged|unmodified|no changes?|as (?:before|above|is)|for brevity|(?:remains?|stays?) the same)\b`,
  String.raw`\bsame (?:as|table|code|content|drawing|text)\b|\b(?:existing|original|previous) (?:table|code|content|drawing|text|slide)\b`,
  'inchangée?s?|unverändert|wie (?:zuvor|bisher)|sin cambios|sem alteraç(?:ão|ões)|inalterad[oa]s?|invariat[oaie]|без изменений|不变|変更なし|同上',
]
const RE_UNCHANGED = new RegExp(UNCHANGED.join('|'), 'i')
const CONTENT = 'code|table|slide|script|list|drawing|diagram|svg|content|text|(?:row|item|bullet|step|shape|element)s?'
const RE_OMITTED = new RegExp(
  String.raw`\b(?:(?:rest of|remaining|other|more|keep|existing)(?: \w+)? (?:${CONTENT})|omitted|truncated|goes here)\b|省略`,
  'i',
)
const RE_ELLIPSIS = /\.{3}|…/
const RE_COMMENT = /^(?:<!--(?!\s*(?:from|adds|slide|model|script|answer)\s*:)|\/\/|\/\*|#(?!#)|--|%%)/i
/** It is neither a link nor a footnote. */
const RE_BRACKETED = /^(?:\.{3} ?|… ?)?(?:\[[^\]]*\]|\([^)]*\))\.?$/
/** A sentence may start with an ellipsis too. */
const RE_ELLIPTICAL = /^(?:\.{3}|…)(?:.*(?:\.{3}|…)|.* unchanged)?$/
const RE_TAG_OR_LABEL = /<text\b[^<>]*>[^<>]*|<tspan\b[^<>]*>[^<>]*|<\/tspan>[^<>]*|<(?!!--)[^<>]*>/g
/** Speech may have other remarks in parentheses. */
const RE_SCRIPT_ASIDE = /\[[^[\]]*\]|\((?:\.{3}|…|rest\b|unchanged)[^()]*\)/gi
const MAX_REMARK_LENGTH = 120
const RE_BARE_NOTE = /^[*_]*\p{L}+(?: \p{L}+){0,5}[*_.]*$/u
/** These refer to the slide itself. Any other word makes a statement, as in "Latency is unchanged". */
const NOTE_WORDS = [
  CONTENT,
  'the|this|all|rest|of|everything|else|is|are|stays?|remains?|keep|kept|left|same|as|before|above|needed',
  'le|la|reste|est|tableau|liste|contenu|texte|dessin|der|die|bleibt|tabelle|inhalt|el|resto|tabla|tabela|tabella',
  'contenido|conteúdo|contenuto|código|таблица|код|(?:表格?|内容|代码|其余|保持|は)+',
]
const RE_NOTE_WORD = new RegExp(`^(?:${NOTE_WORDS.join('|')})$`, 'i')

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
  if (isOmissionNote(text)) return true
  if (!RE_BARE_NOTE.test(text) || !RE_UNCHANGED.test(text)) return false

  const otherWords = text.replace(RE_UNCHANGED, ' ').match(/\p{L}+/gu) ?? []
  return otherWords.every(word => RE_NOTE_WORD.test(word))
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

/**
 * Finds a new line that stands for lines which the earlier version of a slide had. A slide may quote a line of the
 * article, such as Terraform's "# (3 unchanged attributes hidden)"
 */
export function findAbridgedLine(slide: string, earlier: string, articleLines: Set<string>): string | undefined {
  const lines = listLines(slide)
  const current = new Set(lines)
  const known = new Set(listLines(earlier))
  const hasLostLine = [...known].slice(1).some(line => !current.has(line))

  let isCode = false
  return lines.slice(1).find(line => {
    if (/^(?:```|~~~)/.test(line)) isCode = !isCode
    if (known.has(line) || (articleLines.has(line) && /\p{L}/u.test(line))) return false
    return isOmissionNote(line) || (hasLostLine && lines.length <= known.size && mayBeOmissionNote(line, isCode))
  })
}

/** Finds a new remark that stands for a part of a script. */
export function findAbridgedSpeech(script = '', earlier = ''): string | undefined {
  const isNote = (aside: string) => isOmissionNote(aside) || RE_OMITTED.test(aside)
  return script.match(RE_SCRIPT_ASIDE)?.find(aside => isNote(aside) && !earlier.includes(aside))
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
