/** Tells by its name which of the cluster's components a watcher is, and so which writes are its own. */
import type { WriteRequest } from '#live/records'
import type { Writer } from '#scenes/frames'
import type { Watcher } from '../input/watch-input.ts'
import { writers } from '#scenes/frames'
import { CONTROLLER_EVENT_NAMES } from '#scenes/script'

interface Component {
  program: Writer
  /** A controller's name in the trace. */
  by?: string
  node?: string
}

const MANAGER = 'kube-controller-manager'
const PROGRAMS: readonly Writer[] = ['kubectl', 'kube-scheduler', 'kube-proxy', MANAGER]
const CONTROLLERS = [
  ...Object.keys(writers).filter(name => name.endsWith('-controller')),
  'cronjob-controller',
  'endpoint-controller',
  'horizontal-pod-autoscaler',
  'persistentvolume-controller',
  'pod-garbage-collector',
  'resourcequota-controller',
  'statefulset-controller',
]

const RE_FRENCH_CONTROLLER = /^contrôleur (?:des? |d['’])?(.+)/
const RE_IGNORED = /^kube-(?!proxy)|s(?=.controller)|[^a-z\d]/g
const RE_KUBELET = /\bkubelets?\b/i
const RE_NODE = /(?:(node|gpu)[- ]?)?(\d+)/
const RE_NODE_SELECTOR = /(?<=spec\.nodeName==?)[\w.-]+/

function normalizeName(name: string): string {
  return name
    .toLowerCase()
    .replace(RE_FRENCH_CONTROLLER, '$1 controller')
    .replace('nœud', 'node')
    .replace(RE_IGNORED, '')
}

export function identifyComponent(name: string, watchers: readonly Watcher[]): Component | undefined {
  if (RE_KUBELET.test(name)) {
    const selectors = watchers.filter(watcher => watcher.name === name).map(({ fieldSelector }) => fieldSelector)
    const [, prefix = 'node', number] = RE_NODE.exec(name) ?? []
    return {
      program: 'kubelet',
      node: RE_NODE_SELECTOR.exec(selectors.join())?.[0] ?? (number && `${prefix}-${number}`),
    }
  }

  const isNamed = (id: string) =>
    [id, CONTROLLER_EVENT_NAMES[id] ?? id].map(normalizeName).includes(normalizeName(name))
  const controller = CONTROLLERS.find(isNamed)
  if (controller) return { program: MANAGER, by: CONTROLLER_EVENT_NAMES[controller] ?? controller }

  const program = PROGRAMS.find(isNamed)
  return program && { program }
}

/** What `stop` and `start` call the watcher's component. */
export function findSwitchId(name: string, watchers: readonly Watcher[]): string | undefined {
  const { program, node } = identifyComponent(name, watchers) ?? {}
  if (program === MANAGER) return 'controllers'
  return program === 'kube-scheduler' ? 'scheduler' : node
}

/** The name of the watcher that has sent a request. One controller comes before its whole program. */
export function findSendingWatcher(
  { client, by, user }: WriteRequest,
  watchers: readonly Watcher[],
): string | undefined {
  const names = watchers.map(({ name }) => name)
  // A ServiceAccount's user is `system:serviceaccount:NAMESPACE:NAME`.
  if (user) return [user, user.split(':').at(-1)!].find(name => names.includes(name))

  const [program, node] = client.split('/')
  const senders = names
    .map(name => ({ name, ...identifyComponent(name, watchers) }))
    .filter(sender => sender.program === program && (sender.by ?? by) === by && (sender.node ?? node) === node)

  return (senders.find(sender => sender.by ?? sender.node) ?? senders[0])?.name
}
