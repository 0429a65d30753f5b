/** The commands that change the cluster without a write: `sleep`, `stop`, `start` and `kubectl exec`. */
import type { Simulation } from '#cluster/simulation'
import { getApiServer, isApiServerReady } from '#cluster/apiserver'
import { clusterHandlers, operate, pass, runUntil } from '#cluster/simulation'
import { MAX_SLEEP_SECONDS, parseSleepSeconds, SLEEP_USAGE } from '#compiler/sleep'
import { getSwitches, getSwitchOperations, resolveSwitchId } from '#live/actions'
import { SceneInputError } from '#scenes/input'
import { formatCommand } from '../../commands/describe-command.ts'

export interface WatchAction {
  verb: 'sleep' | 'stop' | 'start' | 'exec'
  /** The duration, the node or component, or the container's command. */
  target: string
}

/** As `stop` and `start` call it. */
export const API_SERVER = 'api-server'

const RE_BUILTIN = /^(?:\$ )?(sleep|stop|start)(?:\s([^#]*)|$)/
const RE_EXEC = /^(?:\$ )?(?:(?:kubectl|k) +)?(?:-[^\s=]+(?:=| +)\S+ +)*exec .*? -- +(.+)/

export function parseAction(text = ''): WatchAction | undefined {
  const command = formatCommand(text)
  const [, verb, target = ''] = RE_BUILTIN.exec(command) ?? []
  if (verb) return { verb: verb as WatchAction['verb'], target: resolveSwitchId(target.trim()) }

  const [, program] = RE_EXEC.exec(command) ?? []
  return program ? { verb: 'exec', target: program } : undefined
}

/** Whether these commands leave a node or a component stopped. */
export function isStoppedBy(commands: readonly string[], switchId: string | undefined): boolean {
  const actions = commands.flatMap(command => parseAction(command) ?? [])
  return actions.findLast(({ verb, target }) => verb !== 'exec' && target === switchId)?.verb === 'stop'
}

/** @throws SceneInputError */
export function runBuiltin(
  cluster: Simulation,
  verb: 'sleep' | 'stop' | 'start',
  target: string,
  inputPath: string,
): void {
  if (verb === 'sleep') {
    const seconds = parseSleepSeconds(target)
    if (!(seconds <= MAX_SLEEP_SECONDS)) throw new SceneInputError(`${inputPath}: ${SLEEP_USAGE}`)

    pass(cluster, seconds * 1_000)
    return
  }

  const switches = getSwitches(cluster)
  const state = switches.find(({ id }) => id === target)?.state
  if (!state) throw new SceneInputError(`${inputPath}: ${verb} takes one of ${switches.map(({ id }) => id).join(', ')}`)
  if ((state === 'on') === (verb === 'start'))
    throw new SceneInputError(`${inputPath}: ${target} is already ${state}. Remove the command`)

  for (const operation of getSwitchOperations(cluster, { verb, id: target })!) operate(cluster, operation)

  // Its watch caches are missing until it has read etcd.
  if (verb === 'start' && target === API_SERVER)
    runUntil(cluster, clusterHandlers, () => isApiServerReady(getApiServer(cluster)))
}

/** As in a scene block, the cluster runs until it settles, unless a `sleep` follows. @throws SceneInputError */
export async function waitForAction(
  cluster: Simulation,
  { verb }: WatchAction,
  nextCommand: string | undefined,
  inputPath: string,
): Promise<void> {
  if (verb === 'sleep' || parseAction(nextCommand)?.verb === 'sleep') return

  // Imported on demand, because most watches have no such command.
  const { findSettledTime, STILL_CHANGING } = await import('#live/settling')
  const end = findSettledTime(cluster)
  if (end === undefined) throw new SceneInputError(`${inputPath}: ${STILL_CHANGING}`)

  pass(cluster, end - cluster.now)
}
