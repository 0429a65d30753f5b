/** Masks the values in a kubectl command, apart from those of the public flags. */
import { splitWords } from '../kubectl/command-line.ts'
import { createMasker } from './create-masker.ts'
import { filterManifest } from './filter-manifest.ts'
import { MASK, PUBLIC_FLAGS, SWITCH_FLAGS } from './public-lists.ts'

/** A shell word, with its quotes. */
export const RE_WORD = /(?:[^\s"'\\]|\\.|"(?:[^"\\]|\\.)*"?|'[^']*'?)+/g
/** The shell removes these before kubectl sees a word. */
const RE_QUOTING = /["'\\]/g
const RE_FLAG = /^(--[\w-]+|-[a-z])=?/i
/** Padding of base64 isn't the end of a name. */
const RE_NAME = /^[\w.-]+=(?!=*$)/
const RE_SECRET = /\bsecrets?\b/i
const RE_QUOTED = /\\.|"(?:[^"\\]|\\.)*"|'[^']*'/g
/** Outside quotes, these start another command or a comment. */
const RE_OPERATOR = /[;&|(`]|^#/
const RE_HERE_STRING = /^<<<./
const RE_FINAL_OPERATOR = /[;&|]+$/
const RE_REDIRECTION = /^\d?>/
const RE_PRINTED_SUBSTITUTION = /[(`](?:echo|printf)$/
const RE_SHORT_OPTION = /^-(?:[a-z]{1,3}|[a-z]?\d{1,3}|[a-z][ :,/])$/i
const RE_PLAIN_COMMAND = /^(?:kubectl|k|stop|start|cut|heal|load|sleep) [^\n|;&<>$`#]*$/

/** Their `key=value` arguments are scheduling fields. */
const PUBLIC_SUBCOMMANDS = [['label'], ['taint'], ['set', 'image'], ['set', 'selector']]
const PRINTING_PROGRAMS = ['echo', 'printf']
/** The word after one of their options is a pattern or a count, as it would be without the option. */
const LINE_FILTERS = ['grep', 'sort', 'uniq', 'wc', 'head', 'tail', 'cut', 'tr', 'awk']
const KUBECTL_NAMES = ['kubectl', 'k']
const SHELL_KEYWORDS = ['$', '!', 'do', 'then']
const BEFORE_SUBCOMMAND = new Set([...SHELL_KEYWORDS, ...KUBECTL_NAMES])
const DATA_FLAGS = ['--from-literal', '-p', '--patch']
const JSON_FLAGS = ['--overrides', '-p', '--patch']

const masker = createMasker({ placeholder: MASK })

const blankQuotes = (word: string) => word.replace(RE_QUOTED, '_')
const hasOperator = (word: string) => RE_OPERATOR.test(blankQuotes(word))
const findProgram = (positionals: readonly string[]) => positionals.find(name => !SHELL_KEYWORDS.includes(name)) ?? ''

function hasPublicPairs(positionals: readonly string[]): boolean {
  const start = positionals.findIndex(word => !BEFORE_SUBCOMMAND.has(word))
  return PUBLIC_SUBCOMMANDS.some(words => words.every((word, index) => positionals[start + index] === word))
}

function isShellText(positionals: readonly string[], word: string): boolean {
  const program = findProgram(positionals)
  return PRINTING_PROGRAMS.includes(program) || positionals.at(-1) === '<<<' || RE_HERE_STRING.test(word)
}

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
 * @param names the public words that a container's program may have
 */
export function filterCommand(line: string, showsData = false, names: readonly string[] = []): string {
  const { maskProgram } = createMasker({ shown: names, placeholder: MASK })
  // Any mention counts, since a false match only masks more.
  const isSecret = RE_SECRET.test(line.replace(RE_QUOTING, ''))
  const isDataPublic = showsData && !isSecret
  let openFlag: string | undefined
  let isProgram = false
  let startsCommand = false
  let positionals: string[] = []

  function isPublicValue(flag: string, word: string): boolean {
    if (PUBLIC_FLAGS.has(flag) || SWITCH_FLAGS.has(flag)) return true
    if (isDataPublic && DATA_FLAGS.includes(flag)) return true
    return !isSecret && JSON_FLAGS.includes(flag) && isPublicJson(word)
  }

  function filterWord(word: string): string {
    if (isProgram && !(startsCommand && KUBECTL_NAMES.includes(word))) return maskProgram(word)

    // What a shell prints or reads here can end up in a Secret.
    if (!isDataPublic && isShellText(positionals, word)) return maskProgram(word)
    if (isSecret && findProgram(positionals) === 'for') return maskProgram(word)

    const plain = word.replace(RE_QUOTING, '')
    const maskFrom = (start: number) => plain.slice(0, start) + (RE_NAME.exec(plain.slice(start))?.[0] ?? '') + MASK
    const valueOf = openFlag
    openFlag = undefined
    isProgram = plain === '--'

    if (isProgram || SWITCH_FLAGS.has(plain)) return word
    if (!isSecret && LINE_FILTERS.includes(findProgram(positionals)) && RE_SHORT_OPTION.test(plain)) return word
    if (valueOf && !plain.startsWith('--') && !RE_REDIRECTION.test(word))
      return isPublicValue(valueOf, word) ? word : maskFrom(0)

    const [prefix, flag] = RE_FLAG.exec(plain) ?? []
    if (prefix === plain) openFlag = flag
    if (prefix && flag) return prefix === plain || isPublicValue(flag, word) ? word : maskFrom(prefix.length)

    if (!plain.includes('=')) {
      positionals.push(plain)
      return word
    }

    const isPublicPair = hasPublicPairs(positionals) && !hasOperator(word)
    const isVariable = positionals.every(name => name === 'export')
    return (isDataPublic && !isVariable) || isPublicPair ? word : maskFrom(0)
  }

  return line.replace(RE_WORD, word => {
    const [operator = ''] = RE_FINAL_OPERATOR.exec(blankQuotes(word)) ?? []
    const argument = word.slice(0, word.length - operator.length)
    const filtered = argument && filterWord(argument)

    // The value of a masked argument goes on in the words that its substitution prints.
    if (filtered !== argument && RE_PRINTED_SUBSTITUTION.test(argument)) isProgram = true
    if (hasOperator(word)) positionals = []
    startsCommand = operator !== ''
    if (startsCommand) openFlag = undefined

    return filtered + operator
  })
}

/** Whether a command that no slide shows may be published as it is written. */
export function isPublicCommand(text: string): boolean {
  return RE_PLAIN_COMMAND.test(text) && filterCommand(text) === text
}
