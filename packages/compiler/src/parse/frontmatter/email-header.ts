/** Reads an article that was pasted from an email: the subject becomes the title, and contact details are removed. */
import type { FrontmatterBlock } from './find-frontmatter.ts'
import * as words from '../../text/word-lists/email.ts'
import { buildWordPattern } from '../../text/word-lists/word-pattern.ts'

const FIELDS = buildWordPattern(words.subject, words.sender, words.fields)
/** Word processors paste the field names in bold. */
const RE_FIELD = new RegExp(`^(?:\\*\\*)?(${FIELDS})\\s?(?::\\s?\\*\\*|(?:\\*\\*)?\\s?:)(.*)$`, 'iu')
/** `---------- Forwarded message ---------` */
const RE_FORWARDED = /^-{3,} ?\p{L}[\p{L} '’]+-{3,}$/u
const RE_SUBJECT_PREFIX = new RegExp(`^(?:${buildWordPattern(words.replyPrefixes)} ?: *)+`, 'i')
const RE_GREETING = new RegExp(`^${buildWordPattern(words.greetings)}(?: [\\p{L}\\p{N} .'’-]{1,40})?\\s?[,!:]?$`, 'iu')
const RE_SIGN_OFF = new RegExp(`^(?:--|${buildWordPattern(words.farewells)}\\s?[,.!]?)$`, 'iu')
/** A heading, a list item or a full sentence, none of which occur in a signature. */
const RE_BODY_TEXT = /^(?:#|[-*] )|^(?:\S+ ){5,}\S*[.!?]$/
const RE_POSTSCRIPT = /^p\.? ?s\b/i
const RE_EMAIL_ADDRESS = /[<[(]?(?:mailto:)?[^\s<>[\]()@]{1,64}@[^\s<>[\]()]+[>\])]?/g

const MAX_SIGNATURE_LINES = 15

/** Trims a line and removes a trailing hard break. */
const trimLine = (line = '') => line.trim().replace(/\\$/, '').trim()

/** Returns the first non-blank line at or after `from`, or the line count. */
function findNonBlankLine(lines: string[], from: number): number {
  let at = from
  while (lines[at]?.trim() === '') at++
  return at
}

/** Returns the header fields by lowercase name, and the line after them. */
function readHeaderFields(lines: string[], first: number): { fields: Map<string, string>; end: number } {
  const fields = new Map<string, string>()
  let end = RE_FORWARDED.test(trimLine(lines[first])) ? first + 1 : first
  for (;;) {
    const at = findNonBlankLine(lines, end)
    const [, name = '', value = ''] = RE_FIELD.exec(trimLine(lines[at])) ?? []
    // A long recipient list continues on the next line.
    const isContinuation = at === end && fields.size > 0 && lines[at]?.includes('@')
    if (fields.has(name.toLowerCase()) || (!name && !isContinuation)) return { fields, end }
    if (name) fields.set(name.toLowerCase(), value.trim())
    end = at + 1
  }
}

/** Returns the lines from the sign-off to the end or to a postscript. */
function findSignature(lines: string[], from: number): FrontmatterBlock['unread'] {
  const nonBlank = [...lines.keys()].filter(
    at => at >= from && trimLine(lines[at]) !== '' && !lines[at]!.includes('<!--'),
  )
  const last = nonBlank.slice(-MAX_SIGNATURE_LINES)
  const postscript = last.findIndex(at => RE_POSTSCRIPT.test(lines[at]!))
  const above = postscript < 0 ? last : last.slice(0, postscript)
  // "Thanks!" can also appear in the middle of an email.
  const candidates = above.slice(above.findLastIndex(at => RE_BODY_TEXT.test(trimLine(lines[at]))) + 1)
  const start = candidates.findIndex(at => RE_SIGN_OFF.test(trimLine(lines[at])))
  return start < 0 ? [] : candidates.slice(start)
}

/**
 * Converts an email header and greeting to frontmatter. Returns undefined without a subject and a sender.
 * @param lines the lines of the file
 * @param first the first non-blank line, 0-based
 */
export function parseEmailHeader(lines: string[], first: number): FrontmatterBlock | undefined {
  const { fields, end } = readHeaderFields(lines, first)
  const [subject, sender] = [words.subject, words.sender].map(
    names => [...fields].find(([name]) => new RegExp(`^${buildWordPattern(names)}$`).test(name))?.[1],
  )
  if (!subject || !sender) return undefined
  const author = sender
    .replaceAll(RE_EMAIL_ADDRESS, '')
    .replaceAll(/["<>[\]\\]/g, '')
    .trim()
  const greeting = findNonBlankLine(lines, end)
  const body = RE_GREETING.test(trimLine(lines[greeting])) ? greeting + 1 : end
  return {
    kind: 'YAML',
    raw: JSON.stringify({ title: subject.replace(RE_SUBJECT_PREFIX, ''), ...(author && { author }) }),
    firstLine: first + 1,
    bodyLine: body + 1,
    unread: findSignature(lines, body),
  }
}
