/**
 * The command line of the page: what a class types, answered as the real kubectl answers.
 *
 *     const stop = new AbortController()                       // Ctrl-C: stop.abort()
 *     const code = await run('kubectl get pods -w', api, (text, isError) => show(text), stop.signal)
 *
 * `api` reaches a cluster: `apiOf` of ../api.ts for one that runs in the page. Each text is one or several whole lines,
 * without the last line break. A manifest stands below the command: `run('apply -f -\n' + manifest, …)`. The page keeps
 * the history; `complete(line, api)` of completion.ts knows how a word may go on.
 */
import type { Api } from './api.ts'
import type { Command } from './call.ts'
import leven from 'leven'
import { apply, applyFlags } from './apply.ts'
import { Complaint, Exit, wordsOf } from './complaint.ts'
import { createToken, createTokenFlags } from './create-token.ts'
import { create, createCommands, createFlags, expose, exposeFlags, runFlags, runPod } from './create.ts'
import { deleteFlags, remove } from './delete.ts'
import { describe, describeFlags } from './describe.ts'
import { cordon, cordonFlags, drain, drainFlags, uncordon } from './drain.ts'
import { exec, execFlags } from './exec.ts'
import { explain, explainFlags } from './explain.ts'
import { readFlags } from './flags.ts'
import { get, getFlags } from './get.ts'
import { helpFor, helpForGroup, overview } from './help.ts'
import { events, eventsFlags, logs, logsFlags } from './logs.ts'
import { annotate, label, markFlags, taint, taintFlags } from './marks.ts'
import { otherCommands } from './others.ts'
import { rolloutCommands, setImage, setImageFlags } from './rollout.ts'
import { scale, scaleFlags } from './scale.ts'
import { setResources, setResourcesFlags } from './set-resources.ts'
import { readLine } from './words.ts'

/** By the words that they begin with. */
export const commands: Readonly<Record<string, Command>> = {
  'get': { flags: getFlags, run: get },
  'delete': { flags: deleteFlags, run: remove },
  'scale': { flags: scaleFlags, run: scale },
  'apply': { flags: applyFlags, run: apply },
  'create': { flags: createFlags, run: create },
  ...createCommands,
  'create token': { flags: createTokenFlags, run: createToken },
  'run': { flags: runFlags, run: runPod },
  'expose': { flags: exposeFlags, run: expose },
  'set image': { flags: setImageFlags, run: setImage },
  'set resources': { flags: setResourcesFlags, run: setResources },
  ...rolloutCommands,
  'label': { flags: markFlags, run: label },
  'annotate': { flags: markFlags, run: annotate },
  'taint': { flags: taintFlags, run: taint },
  'cordon': { flags: cordonFlags, run: cordon },
  'uncordon': { flags: cordonFlags, run: uncordon },
  'drain': { flags: drainFlags, run: drain },
  'describe': { flags: describeFlags, run: describe },
  'logs': { flags: logsFlags, run: logs },
  'exec': { flags: execFlags, run: exec },
  'events': { flags: eventsFlags, run: events },
  'explain': { flags: explainFlags, run: explain },
  ...otherCommands,
}

/** Commands of the real one that this one doesn't have. */
const others = [
  ...[
    'alpha',
    'api-versions',
    'attach',
    'auth',
    'autoscale',
    'certificate',
    'cluster-info',
    'completion',
    'config',
    'cp',
  ],
  ...['debug', 'diff', 'exec', 'kustomize', 'options', 'plugin', 'port-forward', 'proxy', 'replace', 'top', 'wait'],
].filter(name => !Object.keys(commands).some(own => own.split(' ')[0] === name))

/** Whether somebody may have meant a command: two letters wrong at most, or its beginning. cobra's SuggestionsFor. */
function isMeant(name: string, typed: string): boolean {
  return typed !== '' && (leven(typed.toLowerCase(), name) <= 2 || name.startsWith(typed.toLowerCase()))
}

/** kubectl's commands that somebody may have meant by a word; the word itself, if it is one. */
export function commandsMeant(typed: string): string[] {
  const known = [...new Set([...Object.keys(commands).map(name => name.split(' ')[0]!), ...others])].sort()
  return known.includes(typed) ? [typed] : known.filter(name => isMeant(name, typed))
}

/** What may follow a word that is no command by itself: `rollout` → status, undo. */
function furtherOf(first: string): string[] {
  const longer = Object.keys(commands).filter(name => name.startsWith(`${first} `))
  return commands[first] ? [] : longer.map(name => name.split(' ')[1]!)
}

/** The command that words begin with, and the words behind it. @throws {Complaint} */
function commandOf(words: readonly string[]): { name: string, command: Command, rest: string[] } {
  for (const length of [3, 2, 1]) {
    const name = words.slice(0, length).join(' ')
    const command = commands[name]
    if (command && words.length >= length)
      return { name, command, rest: words.slice(length) }
  }
  const [first = '', second = ''] = words
  const further = furtherOf(first)
  if (further.length) {
    const known = further.map(each => `${first} ${each}`).join(', ')
    throw new Complaint(`unknown command "${first} ${second}" for "kubectl": this one knows ${known}`)
  }
  const known = [...new Set(Object.keys(commands).map(name => name.split(' ')[0]!))].sort()
  if (others.includes(first))
    throw new Complaint(`unknown command ${JSON.stringify(first)} for "kubectl": this one knows ${known.join(', ')}`)
  const meant = commandsMeant(first)
  throw new Complaint(
    [
      `unknown command ${JSON.stringify(first)} for "kubectl"`,
      ...(meant.length ? ['', 'Did you mean this?', ...meant.map(name => `\t${name}`)] : []),
    ].join('\n'),
  )
}

/** Runs what was typed; the exit code, as a shell has it. Never throws for what a person may have done wrong. */
export async function run(
  line: string,
  api: Api,
  print: (text: string, isError: boolean) => void,
  signal = new AbortController().signal,
): Promise<number> {
  const warn = (text: string) => print(text, true)
  try {
    const { words: typed, input } = readLine(line)
    const words = typed[0] === 'help' ? [...typed.slice(1), '--help'] : typed
    if (!words.length || /^(?:--help|-h)$/.test(words[0]!)) {
      print(overview, false)
      return 0
    }
    const further = furtherOf(words[0]!)
    if (further.length && (words.length === 1 || words[1]!.startsWith('-'))) {
      print(helpForGroup(words[0]!, further), false)
      return 0
    }
    const { name, command, rest } = commandOf(words)
    const { flags, args, after } = readFlags(rest, command.flags)
    if (flags.isOn('help')) {
      print(helpFor(name, command.flags), false)
      return 0
    }
    await command.run({
      api,
      args,
      flags,
      after,
      input,
      namespace: flags.text('namespace') ?? 'default',
      print: text => print(text, false),
      warn,
      signal,
      warned: new Set(),
    })
    return 0
  }
  catch (error) {
    if (signal.aborted)
      return 130
    warn(error instanceof AggregateError ? error.message : wordsOf(error))
    return error instanceof Exit ? error.code : 1
  }
}
