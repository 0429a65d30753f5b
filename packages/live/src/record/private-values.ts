/** Collects a recording's private values, and masks them in what a command prints. */
import type { KnownValues, OutputContext } from '#cluster/privacy'
import type { Recorder } from './recorder.ts'
import type { CommandEffects, CommandResult, ScriptCommand } from './recording.ts'
import {
  addValues,
  filterCommand,
  filterOutput,
  listFileValues,
  listObjectValues,
  listRequestValues,
  listWords,
} from '#cluster/privacy'

const RE_CONTINUATION = /\\\n\s*/g
const RE_HERE_DOCUMENT_END = /\n\w+$/
const RE_JSON_KEY = /[{,] ?\\?"[\w./-]+\\?":/g
const RE_SEPARATOR = /&&|\|\||;/
const RE_KUBECTL_OR_SWITCH = /^\s*(?:kubectl|k|sleep|stop|start|cut|heal|load) [^$`]*$/
const RE_DETAILS =
  /\s(?:describe\s|diff\s|--raw|--list|--revision|--template|(?:-o|--output)[ =]?(?!wide|name|[ =]))|view-last-applied/
/** These print names, addresses and times. */
const RE_VALUELESS_PROGRAM = / -- (?:nslookup|hostname|ls|id|whoami|date|ping|touch|rm|mkdir)(?: [^|;&$`]*)?$/
/** These print a value as it is. */
const RE_COPYING_PROGRAM = /^[^|;&$`]*?(?:\blogs|\bcurl| -- (?:env|printenv|cat|wget))(?: [^|;&$`]*)?$/
/** A pipe to anything but a filter of whole lines. */
const RE_TRANSFORMING_PIPE = /\| *(?! |grep|head -n|tail -n|sort|wc)/
const RE_ARGUMENTS = /(?: -- \S+|jsonpath|custom-columns|template|^cat) ?(.*)/
const RE_WEB_CLIENT = /\b(?:curl|wget)\b/

/** Splits a command into its first line, with the continued ones, and its input. */
export function splitCommand({ text }: Pick<ScriptCommand, 'text'>): { line: string; input: string } {
  const [line = '', ...below] = text.trim().replace(RE_CONTINUATION, '').split('\n')
  const input = below.join('\n')
  return { line: line.trim(), input: line.includes('<<') ? input.replace(RE_HERE_DOCUMENT_END, '') : input }
}

export function addFiles(values: KnownValues, files: Readonly<Record<string, string | null>> = {}): void {
  for (const [path, text] of Object.entries(files))
    addValues(values, listFileValues(path.split('/').at(-1)!, text ?? ''))
}

/** Call it for each object that reaches the cluster without a recorded command, or an output can show all its values. */
export function addManifest({ values }: Recorder, manifest: unknown): void {
  addValues(values, listObjectValues(manifest))
}

/** The program of an `exec` may name an object, a variable or a mounted file. */
export function filterLine({ values, options }: Recorder, command: ScriptCommand): string {
  const { line } = splitCommand(command)
  const isName = (word: string) => values.publicWords.has(word) && !values.hiddenWords.has(word)
  const names = line.includes('exec ') ? listWords(line).filter(isName) : []

  return filterCommand(line, options.showsData, names)
}

/** Call it before the result is checked, since an error can quote a value that the cluster never gets. */
export function addCommand(recorder: Recorder, command: ScriptCommand): void {
  const { values, options } = recorder
  if (options.isVerbatim) return

  const { line, input } = splitCommand(command)
  const shown = new Set(listWords(filterLine(recorder, command)))
  const masked = listWords(line.replace(RE_JSON_KEY, '')).filter(word => !shown.has(word))

  shown.forEach(word => values.shownWords.add(word))
  masked.forEach(word => values.hiddenWords.add(word))
  addFiles(values, { input })
}

/** Reads what a command did rather than its text, so that no shell syntax can get around the filter. */
export function addEffects({ values, options, run }: Recorder, { revisions, states }: CommandEffects): void {
  if (options.isVerbatim) return

  for (const { does } of run.history.actions.filter(({ at }) => at > states[0].time)) {
    if ('method' in does) addValues(values, listRequestValues(does))
    if ('terminal' in does) addFiles(values, { ...does.terminal.files, ...does.terminal.variables })
  }

  // The rest of a stored object comes from a request, or from the simulator.
  const latest = new Map(revisions.map(({ key, object }) => [key, object]))
  const secrets = revisions.filter(({ resource }) => resource === 'secrets').map(({ object }) => object)
  const stored = [...latest.values(), ...secrets].flatMap(listObjectValues)
  addValues(
    values,
    stored.filter(({ privacy }) => privacy !== 'private'),
  )
  for (const name of Object.keys(states[0].nodes)) values.publicWords.add(name)
}

export const hasRequest = ({ requests }: CommandResult, resource: string): boolean =>
  requests.some(request => request.resource === resource)

function findForm({ secrets }: KnownValues, line: string, result: CommandResult): OutputContext['form'] {
  const runsProgram =
    hasRequest(result, 'pods/exec') ||
    hasRequest(result, 'pods/log') ||
    !line.split(RE_SEPARATOR).every(part => RE_KUBECTL_OR_SWITCH.test(part))

  if (runsProgram && RE_VALUELESS_PROGRAM.test(line) && !RE_SEPARATOR.test(line)) return 'values'
  // A container's own program can do anything with a secret, before a command copies the result.
  if (runsProgram) return secrets.size === 0 && RE_COPYING_PROGRAM.test(line) ? 'values' : 'computed'
  if (!RE_DETAILS.test(line)) return result.isError ? 'values' : 'summary'

  const hasSecret = hasRequest(result, 'secrets') || result.output.includes('kind: Secret')
  return hasSecret || RE_TRANSFORMING_PIPE.test(line) ? 'computed' : 'values'
}

/** A log stands for its container's program, and a site for its first page. */
function listAskedNames(line: string, result: CommandResult): string[] {
  const words = listWords(RE_ARGUMENTS.exec(line)?.[1] ?? '')
  return [
    ...words.flatMap(word => [word, word.split('.').at(-1)!]),
    ...(hasRequest(result, 'pods/log') ? ['command', 'args'] : []),
    ...(RE_WEB_CLIENT.test(line) ? ['index.html'] : []),
  ]
}

/** `text` is a part of the result's output. */
export function maskOutput(
  { values, options }: Recorder,
  command: ScriptCommand,
  result: CommandResult,
  text: string,
): string {
  const hasPrivateValues = values.privateWords.size + values.hiddenWords.size + values.secrets.size > 0
  if (options.isVerbatim || !hasPrivateValues) return text

  const { line } = splitCommand(command)
  return filterOutput(text, values, { form: findForm(values, line, result), asked: listAskedNames(line, result) })
}
