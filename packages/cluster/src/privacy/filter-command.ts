/** Masks the values in a kubectl command, apart from those of the public flags. */
import { splitWords } from '../kubectl/command-line.ts'
import { createMasker } from './create-masker.ts'
import { filterManifest } from './filter-manifest.ts'
import { PUBLIC_FLAGS, SWITCH_FLAGS } from './public-lists.ts'

const MASK = '***'
/** A shell word, with its quotes. */
export const RE_WORD = /(?:[^\s"'\\]|\\.|"(?:[^"\\]|\\.)*"?|'[^']*'?)+/g
/** The shell removes these before kubectl sees a word. */
const RE_QUOTING = /["'\\]/g
const RE_FLAG = /^(--[\w-]+|-[a-z])=?/i
/** Padding of base64 isn't the end of a name. */
const RE_NAME = /^[\w.-]+=(?!=*$)/
const RE_SECRET = /\bsecrets?\b/i
/** Their `key=value` arguments are scheduling fields. */
const RE_PUBLIC_PAIRS = /(?:^|\s)(?:label|taint|set +(?:image|selector))\s/
const RE_PLAIN_COMMAND = /^(?:kubectl|k|stop|start|cut|heal|sleep) [^\n|;&<>$`#]*$/

const DATA_FLAGS = ['--from-literal', '-p', '--patch']
const JSON_FLAGS = ['--overrides', '-p', '--patch']

const masker = createMasker({ placeholder: MASK })

function isPublicJson(word: string): boolean {
  try {
    const value: unknown = JSON.parse(splitWords(word)[0]!.replace(RE_FLAG, ''))
    return JSON.stringify(filterManifest(value, { masker })) === JSON.stringify(value)
  } catch {
    return false
  }
}

/**
 * @param line a command on one line
 * @param showsData whether the picture is about the data that the command writes. A Secret's is masked anyway
 */
export function filterCommand(line: string, showsData = false): string {
  const isSecret = RE_SECRET.test(line)
  const isDataPublic = showsData && !isSecret
  let openFlag: string | undefined
  let isProgram = false

  function isPublicValue(flag: string, word: string): boolean {
    if (PUBLIC_FLAGS.has(flag) || SWITCH_FLAGS.has(flag)) return true
    if (isDataPublic && DATA_FLAGS.includes(flag)) return true
    return !isSecret && JSON_FLAGS.includes(flag) && isPublicJson(word)
  }

  function filterWord(word: string): string {
    if (isProgram) return masker.maskProgram(word)

    const plain = word.replace(RE_QUOTING, '')
    const maskFrom = (start: number) => plain.slice(0, start) + (RE_NAME.exec(plain.slice(start))?.[0] ?? '') + MASK
    const valueOf = openFlag
    openFlag = undefined
    isProgram = plain === '--'

    if (isProgram || SWITCH_FLAGS.has(plain)) return word
    if (valueOf && !plain.startsWith('--')) return isPublicValue(valueOf, word) ? word : maskFrom(0)

    const [prefix, flag] = RE_FLAG.exec(plain) ?? []
    if (prefix === plain) openFlag = flag
    if (prefix && flag) return prefix === plain || isPublicValue(flag, word) ? word : maskFrom(prefix.length)

    return !plain.includes('=') || isDataPublic || RE_PUBLIC_PAIRS.test(line) ? word : maskFrom(0)
  }

  return line.replace(RE_WORD, filterWord)
}

/** Whether a command that no slide shows may be published as it is written. */
export function isPublicCommand(text: string): boolean {
  return RE_PLAIN_COMMAND.test(text) && filterCommand(text) === text
}
