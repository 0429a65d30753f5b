/** Splits etcdctl's arguments into a command, its operands and its flags. */
import { SceneInputError } from '#scenes/input'

/** Operands in brackets are optional. A flag that ends with `=` takes a value. */
const COMMANDS = {
  'put': { operands: ['KEY', '[VALUE]'], flags: ['lease=', 'prev-kv', 'ignore-value', 'ignore-lease'] },
  'del': { operands: ['KEY', '[END]'], flags: ['prefix', 'from-key', 'prev-kv'] },
  'get': {
    operands: ['KEY', '[END]'],
    flags: ['prefix', 'from-key', 'rev=', 'limit=', 'keys-only', 'print-value-only'],
  },
  'txn': { operands: [], flags: ['interactive'] },
  'compaction': { operands: ['REVISION'], flags: ['physical'] },
  'lease grant': { operands: ['SECONDS'], flags: [] },
  'lease keep-alive': { operands: ['ID'], flags: ['once'] },
  'lease revoke': { operands: ['ID'], flags: [] },
}

export interface EtcdctlArguments {
  command: keyof typeof COMMANDS
  operands: string[]
  /** A boolean flag is absent if it is false. */
  flags: Map<string, string>
}

/** They only affect the connection or the output. */
const IGNORED_FLAGS = `endpoints= cacert= cert= key= write-out= hex debug dial-timeout= command-timeout= keepalive-time=
  keepalive-timeout= insecure-transport insecure-skip-tls-verify`.split(/\s+/)
const ALL_FLAGS = new Set([...IGNORED_FLAGS, ...Object.values(COMMANDS).flatMap(({ flags }): string[] => flags)])
const SHORTHANDS: Record<string, string> = { w: 'write-out', i: 'interactive' }
const RE_FLAG = /^--([^=]+)(?:=(.*))?$|^-([^-])=?(.+)?$/s
const RE_TRUE = /^(?:[1tT]|[tT]rue|TRUE)$/
const RE_FALSE = /^(?:[0fF]|[fF]alse|FALSE)$/

export function rejectCommand(problem: string): never {
  throw new SceneInputError(problem)
}

export function parseInteger(text: string): number {
  return /^[+-]?\d+$/.test(text) ? Number(text) : rejectCommand(`${JSON.stringify(text)} is not a whole number`)
}

function splitFlags(argv: readonly string[]): { words: string[]; flags: Map<string, string> } {
  const words: string[] = []
  const flags = new Map<string, string>()
  const rest = [...argv]

  for (let word = rest.shift(); word !== undefined && word !== '--'; word = rest.shift()) {
    const [isFlag, long, longValue, short = '', shortValue] = RE_FLAG.exec(word) ?? []
    if (!isFlag) {
      words.push(word)
      continue
    }

    const name =
      long ?? SHORTHANDS[short] ?? rejectCommand(`unknown flag -${short}. If it is a value, put -- before it`)
    const value = longValue ?? shortValue
    if (name === 'user' || name === 'password') rejectCommand(`not modelled: authentication. Remove --${name}`)

    if (ALL_FLAGS.has(`${name}=`)) flags.set(name, value ?? rest.shift() ?? rejectCommand(`--${name} needs a value`))
    else if (!ALL_FLAGS.has(name) || RE_TRUE.test(value ?? 'true')) flags.set(name, 'true')
    else if (RE_FALSE.test(value!)) flags.delete(name)
    else rejectCommand(`--${name} is either true or false`)
  }

  return { words: [...words, ...rest], flags }
}

function findCommand(name: string): EtcdctlArguments['command'] {
  if (name === 'compact') return 'compaction'
  if (Object.hasOwn(COMMANDS, name)) return name as EtcdctlArguments['command']

  if (name === 'watch') rejectCommand(`"etcdctl watch" is not a write. Add a watcher, as in { name: 'A', key: 'foo' }`)
  return rejectCommand(`"${`etcdctl ${name}`.trim()}" is not supported. Use ${Object.keys(COMMANDS).join(', ')}`)
}

/** @throws SceneInputError */
export function parseArguments(argv: readonly string[]): EtcdctlArguments {
  const { words, flags } = splitFlags(argv)
  const command = findCommand(words.splice(0, words[0] === 'lease' ? 2 : 1).join(' '))
  const spec: { operands: string[]; flags: string[] } = COMMANDS[command]
  const usage = ['Usage: etcdctl', command, ...spec.operands, ...spec.flags.map(flag => `[--${flag}]`)].join(' ')

  const validFlags = [...spec.flags, ...IGNORED_FLAGS].map(flag => flag.replace('=', ''))
  const unknown = [...flags.keys()].find(name => !validFlags.includes(name))
  if (unknown) rejectCommand(`--${unknown} is not supported. ${usage}`)

  const missing = spec.operands[words.length]
  if (missing && !missing.startsWith('[')) rejectCommand(`${missing} is missing. ${usage}`)
  if (words.length > spec.operands.length) rejectCommand(`too many arguments. Quote text that has spaces. ${usage}`)

  return { command, operands: words, flags }
}
