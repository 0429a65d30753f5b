/**
 * Masks what a command prints. All private text comes from the author's files and commands, and all of that is private
 * unless the manifest filter lists its field or a slide shows it.
 */
import type { ManifestValue } from './filter-manifest.ts'
import { MASK, RE_SIMULATED_IP, SIMULATOR_WORDS } from './public-lists.ts'

/** The words that a recording has met so far. */
export interface KnownValues {
  /** Of public fields, and the names of fields, keys and variables. */
  publicWords: Set<string>
  /** Of the commands that slides have shown. */
  shownWords: Set<string>
  /** Of all other values, each with the names under which a command can ask for it. */
  privateWords: Map<string, Set<string>>
  /** Of secrets and of masked arguments. They stay masked even if a public field has the same word. */
  hiddenWords: Set<string>
  /** The values of Secrets and those that look like one, plain and in base64. */
  secrets: Set<string>
  /** The key in a ConfigMap, by the variable or the file that gets its value. */
  aliases: Map<string, string>
}

export interface OutputContext {
  /**
   * - `summary`: kubectl's tables and confirmations, which have no secret but have many counts.
   * - `values`: it can have any value, unchanged.
   * - `computed`: a program may have cut, encoded or reordered a value, so only known words are public.
   */
  form: 'summary' | 'values' | 'computed'
  /** The variables, keys and fields that the command names. */
  asked?: readonly string[]
}

const RE_WORD = /[\p{L}\p{N}](?:[\p{L}\p{N}_.+-]*[\p{L}\p{N}])?/gu
/** kubectl prints JSON, whose escapes would otherwise start the next word. */
const RE_ESCAPE_OR_WORD = new RegExp(String.raw`\\[nrt]|\\u[\da-f]{4}|${RE_WORD.source}`, 'gu')
const RE_SECRET_NAME =
  /pass|pwd|secret|token|credential|auth|private|cert|salt|licen[cs]e|key(?![a-z])|(?<![a-z])(?:pw|pin|dsn)(?![a-z])/i
/** A URL's user, or a long word that mixes letters and digits. */
const RE_SECRET_TEXT = /:\/\/[^\s/@]{1,200}@|(?=[a-z]{0,11}\d)(?=\d{0,11}[a-z])[a-z\d]{12}/i
const RE_COUNT_OR_AGE = /^\d{1,3}[smhd]?$/
const RE_FIELD_START = /^[\s"-]*([\w.][\w.-]*)"?(?:=|: +)/
const RE_MASK_RUN = /\*\*\*(?:[^\s\p{L}\p{N}*",]*\*\*\*)+/gu
/** A shorter word is masked only where it is a whole word. */
const MIN_SUBSTRING_LENGTH = 4

export const listWords = (text: string): string[] => text.match(RE_WORD) ?? []

const SIMULATOR_PARTS = new Set([...SIMULATOR_WORDS].flatMap(listWords))

export function createKnownValues(): KnownValues {
  return {
    publicWords: new Set(),
    shownWords: new Set(),
    privateWords: new Map(),
    hiddenWords: new Set(),
    secrets: new Set(),
    aliases: new Map(),
  }
}

function encodeBase64(text: string): string {
  return btoa(Array.from(new TextEncoder().encode(text), byte => String.fromCharCode(byte)).join(''))
}

function decodeBase64(text: string): string {
  try {
    return new TextDecoder('utf-8', { fatal: true }).decode(Uint8Array.from(atob(text), char => char.charCodeAt(0)))
  } catch {
    return ''
  }
}

function addSecret({ secrets, hiddenWords }: KnownValues, text: string): void {
  for (const form of [text, encodeBase64(text), decodeBase64(text)].map(form => form.trim())) {
    if (form) secrets.add(form)
    for (const word of listWords(form)) hiddenWords.add(word)
  }
}

function addPrivateText({ privateWords }: KnownValues, text: string, names: readonly string[]): void {
  for (const word of listWords(text)) privateWords.set(word, new Set([...(privateWords.get(word) ?? []), ...names]))
}

function looksSecret({ text, names, isProgram }: ManifestValue): boolean {
  // A program's text often names the variable or the file that has a secret.
  const isSecretText = RE_SECRET_TEXT.test(text) || (!isProgram && /[=:]/.test(text) && RE_SECRET_NAME.test(text))
  return isSecretText || names.some(name => RE_SECRET_NAME.test(name))
}

export function addValues(known: KnownValues, values: readonly ManifestValue[]): void {
  for (const value of values) {
    const { text, names, privacy, aliasOf } = value
    if (aliasOf) known.aliases.set(text, aliasOf)

    if (privacy === 'public') listWords(text).forEach(word => known.publicWords.add(word))
    else if (privacy === 'secret' || looksSecret(value)) addSecret(known, text)
    else addPrivateText(known, text, names)
  }
}

function createWordTest(known: KnownValues, { form, asked = [] }: OutputContext): (word: string) => boolean {
  const { publicWords, shownWords, privateWords, hiddenWords, secrets, aliases } = known
  const names = asked.filter(name => !RE_SECRET_NAME.test(name)).flatMap(name => [name, aliases.get(name) ?? name])
  const longWords = [...privateWords.keys(), ...hiddenWords].filter(({ length }) => length >= MIN_SUBSTRING_LENGTH)

  const isAsked = (word: string) => names.some(name => privateWords.get(word)?.has(name))
  const isListed = (word: string) => publicWords.has(word) || shownWords.has(word) || isAsked(word)
  const isInSecret = (word: string) => [...secrets].some(secret => secret.includes(word))

  return word => {
    // Masking a name in a table would give away that a secret equals it.
    if (form === 'summary' && (isListed(word) || RE_COUNT_OR_AGE.test(word))) return true
    if (hiddenWords.has(word) || (form === 'computed' && isInSecret(word))) return false
    if (isListed(word)) return true
    if (privateWords.has(word) || longWords.some(part => word.includes(part))) return false
    if (form === 'computed') return SIMULATOR_PARTS.has(word) || RE_SIMULATED_IP.test(word)

    return word.length < MIN_SUBSTRING_LENGTH || !isInSecret(word)
  }
}

/** A secret's punctuation is part of it, and may be all of it. */
function hasSecretPart({ secrets }: KnownValues, line: string): boolean {
  const text = line.trim()
  return (
    text !== '' &&
    [...secrets].some(secret => secret.includes(text) || (!listWords(secret)[0] && text.includes(secret)))
  )
}

/** Masking its words would leave the punctuation around them. */
function maskWholeSecrets({ secrets }: KnownValues, text: string): string {
  const punctuated = [...secrets].filter(
    secret => secret.length >= MIN_SUBSTRING_LENGTH && listWords(secret)[0] !== secret,
  )
  return punctuated.reduce((masked, secret) => masked.replaceAll(secret, MASK), text)
}

/** Returns a command's output with `***` for all that may not be published. */
export function filterOutput(text: string, known: KnownValues, context: OutputContext): string {
  const isPublicWord = createWordTest(known, context)
  const maskWord = (word: string) => (word.startsWith('\\') || isPublicWord(word) ? word : MASK)
  const maskWords = (text: string) => text.replace(RE_ESCAPE_OR_WORD, maskWord).replace(RE_MASK_RUN, MASK)

  if (context.form === 'summary') return maskWords(text)
  if (context.form === 'values') return maskWords(maskWholeSecrets(known, text))

  function filterLine(line: string): string {
    if (listWords(line).every(isPublicWord) && !hasSecretPart(known, line)) return line

    const [start = '', name = ''] = RE_FIELD_START.exec(line) ?? []
    return known.publicWords.has(name) && !known.hiddenWords.has(name) ? start + MASK : MASK
  }

  // The number of masked lines can be a secret's length.
  const lines = text.split('\n').map(filterLine)
  return lines.filter((line, index) => line !== MASK || lines[index - 1] !== MASK).join('\n')
}
