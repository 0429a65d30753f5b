/** Takes a watcher through a command: it may go offline, stop with its component, resume or list again. */
import type { ClusterState } from '#live/records'
import type { Watcher } from '../input/watch-input.ts'
import type { RecordedWatcher } from './recorded-write.ts'
import type { WatchClient } from './watch-client.ts'
import { API_SERVER } from './recorded-write.ts'

type Switches = ClusterState['switches']

export interface ConnectedWatcher {
  client: WatchClient
  offline: Watcher['offline']
  /** What `stop` and `start` call its component. */
  switchId?: string
  /** Its component has been stopped or cut off, and hasn't listed since. */
  needsList: boolean
}

/** Whether a component is stopped or cut off. */
export const isDown = (switches: Switches, id?: string): boolean => id !== undefined && (switches[id] ?? 'on') !== 'on'

/**
 * Call it before the command at `position`, counted from 1, and call the result after it. The client's events wait until
 * it receives them, so a watch that the command turns out to close gets none.
 */
export function prepareWatcher(
  watcher: ConnectedWatcher,
  position: number,
  before: Switches,
): (after: Switches) => RecordedWatcher {
  const { client, offline, switchId } = watcher
  const wasServerDown = isDown(before, API_SERVER)
  // If the command starts its component, that lists before anything else happens.
  const list = watcher.needsList && !wasServerDown ? client.list() : undefined
  if (offline.includes(position)) client.disconnect()

  return after => {
    const isServerDown = isDown(after, API_SERVER)
    watcher.needsList = isDown(after, switchId) || (watcher.needsList && !list)
    if (list && !watcher.needsList) client.restart(list)

    const isOffline = watcher.needsList || wasServerDown || isServerDown || offline.includes(position)
    const offlineSince = isOffline && !client.component ? client.disconnect() : undefined
    const resumes = offlineSince !== undefined && !watcher.needsList && !isServerDown && !offline.includes(position + 1)

    const { kind, isNamespaced, component, events, responses, selects } = client
    const received = { before: responses.length, after: responses.length }
    const isStopped = switchId !== undefined && after[switchId] === 'off'
    return { kind, isNamespaced, component, events, responses, selects, received, offlineSince, resumes, isStopped }
  }
}

/** Call it once the client has received the command's events. */
export function finishWatcher(watcher: RecordedWatcher): RecordedWatcher {
  const { responses, received, resumes } = watcher
  const isExpired = resumes && responses.slice(received.before).some(({ type }) => type === 'LIST')
  return { ...watcher, isExpired, received: { ...received, after: responses.length } }
}
