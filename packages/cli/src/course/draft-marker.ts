import type { ArticleMeta } from '#compiler'
import leven from 'leven'

export interface DraftMarker {
  /** As its author wrote it, such as `Draft: true`. */
  text: string
  line: number
  /** Otherwise it only looks like one. */
  isCertain: boolean
}

interface Field {
  /** Indentation, or the start of an HTML comment. */
  prefix: string
  /** In lower case, without `_` and `-`. */
  key: string
  /** In lower case. */
  value: string
  text: string
}

const PREFIX = String.raw`(\s*|<!--\s*)`
const KEY = String.raw`[{"'*]{0,2}([a-z][\w-]{2,20})["'*\s]{0,9}`
const SEPARATOR = String.raw`[:=：][:="'“”*\s]{0,9}`
const VALUE = String.raw`(\w[\w ]{0,12}?)["'“”*,;.}\s]{0,9}`
/** A YAML comment, or the end of an HTML comment. */
const SUFFIX = String.raw`(?:#.*|-->\s*)?`
/** A key and a short value, alone on their line, however they are quoted, spaced or emphasized. */
const RE_FIELD = new RegExp(`^${PREFIX}${KEY}${SEPARATOR}${VALUE}${SUFFIX}$`, 'i')
const RE_KEY_SEPARATOR = /[_-]/g

const RE_TRUE = /^(?:true|yes|y|on|1|oui|vrai)$/
const RE_FALSE = /^(?:false|no|n|off|0|non|faux)$/
const RE_REFUSAL = /^(?:not|not yet|never|nope)$/
const RE_STATUS_KEY = /^(?:status|state|visibility|published)$/
const RE_PRIVATE_WORD = /^(?:is)?(?:draft|brouillon|unpublished|private|hidden|secret|wip)$/
const RE_PUBLIC_WORD = /^(?:is)?(?:publish|published|public|visible)$/

/** A fence, `<pre>`, or a tag of Liquid or Hugo. */
const RE_CODE_START = /^\s*(?:```|~~~|<pre|\{[%{])/
const RE_INDENTED_CODE = /^(?: {4}|\t)/
/** Front matter that has lost its fences, or isn't valid YAML, is read as the first lines of the text. */
const LEADING_LINES = 15

/**
 * Finds `draft: true` or `published: false` at the top of an article, in any spelling, or else what resembles them.
 * `frontmatter` is missing if it is invalid.
 */
export function findDraftMarker(
  text: string,
  frontmatter?: { meta: ArticleMeta; raw?: string },
): DraftMarker | undefined {
  const markers = listMarkers(text, countHeaderLines(text, frontmatter?.raw))
  const certain = markers.find(({ isCertain }) => isCertain)
  if (certain) return certain

  // The parser also reads fields that have no line of their own, as in `{ title: Ponds, draft: true }`.
  if (frontmatter?.meta.draft) return { text: 'draft: true', line: 1, isCertain: true }
  if (frontmatter?.meta.published === false) return { text: 'published: false', line: 1, isCertain: true }

  return markers[0]
}

function countHeaderLines(text: string, header: string | undefined): number {
  if (!header || !text.includes(header)) return 0
  return text.slice(0, text.indexOf(header) + header.length).split('\n').length
}

function listMarkers(text: string, headerLines: number): DraftMarker[] {
  const markers: DraftMarker[] = []

  for (const [index, line] of text.split('\n', headerLines + LEADING_LINES).entries()) {
    const isInHeader = index < headerLines
    // From the first code block on, a field is probably an example.
    if (!isInHeader && RE_CODE_START.test(line)) break

    const field = parseField(line)
    if (!field) continue

    if (isInHeader && resemblesMarker(field)) {
      // An indented field belongs to another key, and one in a comment may have been turned off.
      markers.push({ text: field.text, line: index + 1, isCertain: isMarker(field) && field.prefix === '' })
    } else if (!isInHeader && isMarker(field) && !RE_INDENTED_CODE.test(line)) {
      // A field in a comment may have been turned off.
      markers.push({ text: field.text, line: index + 1, isCertain: !field.prefix.includes('<!--') })
    }
  }
  return markers
}

function parseField(line: string): Field | undefined {
  const match = RE_FIELD.exec(line)
  if (!match) return undefined

  const [, prefix = '', name = '', value = ''] = match
  const key = name.toLowerCase().replaceAll(RE_KEY_SEPARATOR, '')
  return { prefix, key, value: value.toLowerCase(), text: `${name}: ${value}` }
}

function isMarker({ key, value }: Field): boolean {
  if (key === 'draft') return RE_TRUE.test(value)
  return key === 'published' && RE_FALSE.test(value)
}

function resemblesMarker({ key, value }: Field): boolean {
  // `status: draft`
  if (RE_STATUS_KEY.test(key) && RE_PRIVATE_WORD.test(value)) return true

  // `private: yes` and `darft: ture`
  const isPrivateKey = RE_PRIVATE_WORD.test(key) || isTypo(key, 'draft')
  if (isPrivateKey) return RE_TRUE.test(value) || isTypo(value, 'true')

  // `public: no` and `publised: not yet`
  const isPublicKey = RE_PUBLIC_WORD.test(key) || isTypo(key, 'published')
  const isNegative = RE_FALSE.test(value) || RE_REFUSAL.test(value) || isTypo(value, 'false')
  return isPublicKey && isNegative
}

/** Whether a word has one wrong, missing or extra letter, or the right letters in another order. */
function isTypo(word: string, meant: string): boolean {
  // These are other words, such as `craft` and `drift`.
  if (word[0] !== meant[0] || word === 'drift') return false
  return leven(word, meant) <= 1 || sortLetters(word) === sortLetters(meant)
}

function sortLetters(word: string): string {
  return [...word].sort().join('')
}
