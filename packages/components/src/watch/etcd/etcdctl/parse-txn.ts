/** Parses the standard input of `etcdctl txn`. Models etcdctl/ctlv3/command/txn_command.go */
import type { Compare, RequestOp, TxnRequest } from '#cluster/etcd'
import type { LeaseResolver } from './parse-operation.ts'
import { encodeBytes } from '../byte-strings.ts'
import { parseArguments, parseInteger, rejectCommand } from './parse-arguments.ts'
import { parseOperation } from './parse-operation.ts'

const RESULTS: Record<string, Compare['result']> = { '=': 'EQUAL', '!=': 'NOT_EQUAL', '<': 'LESS', '>': 'GREATER' }
/** What `txn --interactive` prints before each section. Tutorials include it. */
const PROMPTS = ['compares', 'success', 'failure']
const RE_PROMPT = /^(?:#\s*)?(compares|success|failure)(?: requests.*)?:$/
const RE_COMPARISON = /^(\w+)\(\s*("(?:[^"\\]|\\.)*")\)\s+(!=|[=<>])\s+("(?:[^"\\]|\\.)*")$/
const RE_OPERATION = /^(?:put|del|get)\s/
const RE_WORD = /"(?:[^"\\]|\\.)*"|'[^']*'|[^'"\s]\S*/g
const LAYOUT = 'Write the comparisons, an empty line, the requests on success, an empty line, and those on failure'

/** etcdctl 3.4 truncates text in single quotes, which isn't modelled. */
function unquote(word: string): string {
  if (word.startsWith("'")) return word.slice(1, -1)

  try {
    return word.startsWith('"') ? (JSON.parse(word) as string) : word
  } catch {
    return rejectCommand(`${word} has an unsupported escape. Write the character itself`)
  }
}

function parseComparison(line: string, resolveLease: LeaseResolver): Compare {
  const [, target, key = '', operator = '', operand = ''] =
    RE_COMPARISON.exec(line) ?? rejectCommand(`'${line}' is not a comparison such as value("a") = "1". ${LAYOUT}`)
  const base = { key: encodeBytes(unquote(key)), result: RESULTS[operator] }
  const value = unquote(operand)

  if (target === 'value' || target === 'val') return { ...base, target: 'VALUE', value: encodeBytes(value) }
  if (target === 'version' || target === 'ver') return { ...base, target: 'VERSION', version: parseInteger(value) }
  if (target === 'create' || target === 'c') return { ...base, target: 'CREATE', createRevision: parseInteger(value) }
  if (target === 'mod' || target === 'm') return { ...base, target: 'MOD', modRevision: parseInteger(value) }
  if (target === 'lease') return { ...base, target: 'LEASE', lease: resolveLease(value) }
  return rejectCommand(`txn can't compare ${target}(). Use value, version, create, mod or lease`)
}

function parseRequest(line: string, resolveLease: LeaseResolver): RequestOp {
  if (!RE_OPERATION.test(line)) rejectCommand(`'${line}' is not put, del or get. ${LAYOUT}`)

  const args = parseArguments(line.match(RE_WORD)!.map(unquote))
  const outputFlag = ['keys-only', 'print-value-only'].find(name => args.flags.has(name))
  if (outputFlag) rejectCommand(`not modelled: --${outputFlag} in a txn. Remove it`)

  return parseOperation(args, resolveLease)
}

function splitSections(input: string): [string[], string[], string[]] {
  const sections: [string[], string[], string[]] = [[], [], []]
  let index = 0

  for (const line of input.split('\n').map(text => text.trim())) {
    const [, prompt] = RE_PROMPT.exec(line) ?? []
    if (prompt) index = PROMPTS.indexOf(prompt)
    else if (line === '') index++
    else if (!sections[index] && RE_OPERATION.test(line)) rejectCommand(`txn ends before '${line}'. ${LAYOUT}`)
    else if (!line.startsWith('#')) sections[index]?.push(line)
  }

  return sections
}

/** Unlike etcdctl, it doesn't need the empty lines at the end. @throws SceneInputError */
export function parseTxn(input: string, resolveLease: LeaseResolver): { request: TxnRequest; comparisons: string[] } {
  if (input.trim() === '') rejectCommand(`txn needs lines below it. ${LAYOUT}`)

  const [comparisons, success, failure] = splitSections(input)
  const request = {
    compare: comparisons.map(line => parseComparison(line, resolveLease)),
    success: success.map(line => parseRequest(line, resolveLease)),
    failure: failure.map(line => parseRequest(line, resolveLease)),
  }
  return { request, comparisons }
}
