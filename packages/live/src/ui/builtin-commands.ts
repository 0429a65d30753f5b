import type { ComponentSwitch, SwitchCommand } from '../switches.ts'
import type { FormatMessage } from './i18n.ts'
import { resolveSwitchId, SWITCH_VERBS } from '../switches.ts'

const STATE_AFTER_VERB = { stop: 'off', start: 'on', cut: 'cut', heal: 'on' } as const

/** The kubectl command to suggest for each docker command. */
const DOCKER_EQUIVALENTS: Readonly<Record<string, string>> = {
  run: 'kubectl run web --image=nginx',
  ps: 'kubectl get pods',
  logs: 'kubectl logs POD',
  exec: 'kubectl exec POD -- COMMAND',
  stop: 'kubectl delete pod POD',
  kill: 'kubectl delete pod POD',
  rm: 'kubectl delete pod POD',
}

/** Returns a hint for a program that the terminal doesn't have. */
function explainUnknownProgram(word: string, subcommand: string, t: FormatMessage): string {
  if (/^(?:docker|podman|nerdctl)$/.test(word))
    return t('docker-unavailable', { word, line: DOCKER_EQUIVALENTS[subcommand] ?? 'kubectl get pods' })
  return t('command-not-found', { word })
}

/**
 * Runs the terminal's own commands, such as `help` and `stop node-2`.
 * @param argv the command and its arguments
 * @param switches the available switches
 * @param toggle applies a switch command
 */
export function runBuiltinCommand(
  argv: readonly string[],
  switches: readonly ComponentSwitch[],
  toggle: (toggle: SwitchCommand) => void,
  t: FormatMessage,
): { text: string; isError: boolean } {
  const [word = '', name = '', ...extraArgs] = argv
  if (word === 'help' && !name) return { text: t('help'), isError: false }
  const verb = SWITCH_VERBS.find(each => each === word)
  if (!verb) return { text: explainUnknownProgram(word, name, t), isError: true }
  const id = resolveSwitchId(name)
  const candidates = switches.filter(({ isNode }) => isNode || verb === 'stop' || verb === 'start')
  const found = candidates.find(each => each.id === id)
  if (!found || extraArgs.length)
    return { text: t('missing-target', { verb, names: candidates.map(each => each.id).join(', ') }), isError: true }
  if (found.state === STATE_AFTER_VERB[verb]) return { text: t('no-change', { name: id }), isError: false }
  toggle({ verb, id })
  return { text: t(verb === 'stop' && found.isNode ? 'did-stop-node' : `did-${verb}`, { name: id }), isError: false }
}
