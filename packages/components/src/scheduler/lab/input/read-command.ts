/** Checks that a command is one whose effect the lab can show. */
import type { InputValue } from '#scenes/input'
import { RE_WORD } from '#cluster/privacy'
import { createInputError, readString } from '#scenes/input'
import { formatCommand } from '../../../commands/describe-command.ts'

export interface LabCommand {
  /** As it is written, with any manifest below it. */
  text: string
  /** What may be published: the command with its continued lines, without a prompt or a masked value. */
  line: string
  verb: string
  path: string
}

export const SUPPORTED_COMMANDS =
  'Use kubectl apply, create, run or delete for a pod or a workload, scale, set image, rollout restart, rollout undo, ' +
  'label, taint, cordon, uncordon, drain, or apply for a new Node'

const WORKLOADS = 'deploy(?:ments?)?|rs|replicasets?|sts|statefulsets?|ds|daemonsets?|jobs?'
const RE_ANY = /^/

/** What can follow each verb. A command that reads a file has no such word. */
const TARGETS_BY_VERB = new Map([
  ['apply', /^$/],
  ['create', new RegExp(`^(?:${WORKLOADS}|namespace|ns)?$`)],
  ['delete', new RegExp(`^(?:po|pods?|${WORKLOADS}|poddisruptionbudgets?|pdb)?(?:[./,]|$)`)],
  ['set', /^image$/],
  ['rollout', /^(?:restart|undo)$/],
  ...['run', 'scale', 'label', 'taint', 'cordon', 'uncordon', 'drain'].map(verb => [verb, RE_ANY] as const),
])

/** The flags whose value can be a separate word, and come before the verb's target. */
export const RE_VALUE_FLAG = /^(?:-[nflko]|--(?:namespace|filename|selector|output|context|grace-period|timeout|as))$/
const RE_PROMPT = /^\$\s+/
const RE_BEFORE_ARGUMENTS = /^(?:cat\b[^|]*\|\s*)?(?:(?:kubectl|k)\s+)?/
const RE_NOT_POSITIONAL = /^[-<]|^['"]?EOF/

/** @throws SceneInputError */
export function readCommand(input: InputValue): LabCommand {
  const text = readString(input)
  const line = formatCommand(text, false).replace(RE_PROMPT, '')
  const words: string[] = line.replace(RE_BEFORE_ARGUMENTS, '').match(RE_WORD) ?? []
  const [verb = '', target = ''] = words.filter(
    (word, index) => !RE_NOT_POSITIONAL.test(word) && !RE_VALUE_FLAG.test(words[index - 1] ?? ''),
  )

  if (!TARGETS_BY_VERB.get(verb)?.test(target.toLowerCase()))
    throw createInputError(input, `"${line}" isn't supported. ${SUPPORTED_COMMANDS}`)
  return { text, line, verb, path: input.path }
}
