import { RE_SIMULATED_IP, SIMULATOR_WORDS } from './public-lists.ts'

export interface Masker {
  /** Masks each word that is neither shown nor the simulator's own. */
  maskWords: (text: string) => string
  /** Like `maskWords`, but keeps short options, sizes, ports and durations, on which a program's course depends. */
  maskProgram: (text: string) => string
  /** Masks a whole value, even a common word, unless it is shown together with its key. */
  maskValue: (key: string, value: string) => string
}

const RE_SHELL_TOKEN = /[^\s"'`;&|<>(){}[\]$=/:,\\]+/g
const RE_OPTION_OR_SIZE = /^(?:-[a-z]{1,3}-?|\d{1,3}(?:\.\d)?(?:[smh]|[KMG]i?)?)$/i
const RE_BEFORE_NUMBER = /(?:\bsleep |\/\/[\w.-]+:|localhost:)$/
const RE_WORD_CHARACTER = /[\p{L}\p{N}_]/u
const RE_NUMBER = /^\d+$/
const RE_IP = /^\d+\.\d+\.\d+\.\d+$/
const RE_CLUSTER_DOMAIN = /(?:\.default)?(?:\.svc(?:\.cluster\.local)?)?$/

interface MaskerOptions {
  /** The texts that the audience sees. */
  shown?: readonly string[]
  /** By default, equal texts get the same numbered placeholder, so that references between them still work. */
  placeholder?: string
}

/** Whether a text has a part other than inside a longer word. */
function includesWhole(text: string, part: string): boolean {
  if (part === '') return true

  for (let start = text.indexOf(part); start >= 0; start = text.indexOf(part, start + 1)) {
    if (!RE_WORD_CHARACTER.test(text.charAt(start - 1) + text.charAt(start + part.length))) return true
  }
  return false
}

export function createMasker({ shown = [], placeholder }: MaskerOptions = {}): Masker {
  const shownWords = new Set(shown.flatMap(text => text.match(RE_SHELL_TOKEN) ?? []))
  // A hash of a weak password could be reversed, so they are counted instead.
  const numbers = new Map<string, number>()

  function hide(text: string): string {
    if (!numbers.has(text)) numbers.set(text, numbers.size + 1)
    // An address has to pass validation.
    return placeholder ?? `${RE_IP.test(text) ? '192.0.2.' : 'hidden'}${numbers.get(text)}`
  }

  function maskWord(word: string): string {
    const isShown = shownWords.has(word) || shownWords.has(word.replace(RE_CLUSTER_DOMAIN, ''))
    return isShown || SIMULATOR_WORDS.has(word) || RE_SIMULATED_IP.test(word) ? word : hide(word)
  }

  function maskProgram(text: string): string {
    return text.replace(RE_SHELL_TOKEN, (word, offset: number) => {
      const isDurationOrPort = RE_NUMBER.test(word) && RE_BEFORE_NUMBER.test(text.slice(0, offset))
      return isDurationOrPort || RE_OPTION_OR_SIZE.test(word) ? word : maskWord(word)
    })
  }

  function maskValue(key: string, value: string): string {
    const parts = [key, ...value.split('\n').map(line => line.trim())]
    const isShown = shown.some(text => parts.every(part => includesWhole(text, part)))
    return isShown || value === '' ? value : hide(value)
  }

  return { maskWords: text => text.replace(RE_SHELL_TOKEN, maskWord), maskProgram, maskValue }
}
