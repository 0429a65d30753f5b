import type { Watcher } from '../../src/watch/input/watch-input.ts'
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { expect, it, onTestFinished } from 'vitest'
import { getApiClient, getApiServer } from '#cluster/apiserver'
import { pass } from '#cluster/simulation'
import { serveCluster } from '#live/server'
import { createExampleCluster } from '#scenes/script'
import { onDemandClock } from '../../../live/test/kubectl-session.ts'
import { createKubectlEnv, createKubectlRunner, hasKubectl, KUBECTL_PATH } from '../../../live/test/real-kubectl.ts'
import { readWatchInput } from '../../src/watch/input/watch-input.ts'
import { recordWrites } from '../../src/watch/script/record-writes.ts'
import { OWN_WATCHES } from './own-watches.ts'
import { playStory } from './play-watch-steps.ts'

interface PrintedEvent {
  type: string
  name: string
  revision: number
}

const POLL = { timeout: 60_000 }

/** Starts `kubectl get --watch`. The returned list grows as it prints events. */
function startWatch(home: string, watcher: Watcher): PrintedEvent[] {
  const selectors = [`--selector=${watcher.labelSelector}`, `--field-selector=${watcher.fieldSelector}`]
  const format = '--output=jsonpath={.type} {.object.metadata.name} {.object.metadata.resourceVersion}{"\\n"}'
  const args = ['get', watcher.resource, '--watch', '--output-watch-events', format, ...selectors]
  const child = spawn(KUBECTL_PATH, args, { env: createKubectlEnv(home, join(home, 'config')) })
  const closed = once(child, 'close')
  onTestFinished(async () => {
    child.kill()
    await closed
  })

  const events: PrintedEvent[] = []
  createInterface(child.stdout).on('line', line => {
    const [type = '', name = '', revision] = line.split(' ')
    events.push({ type, name, revision: Number(revision) })
  })
  return events
}

/** Leases take revisions as time passes, so an event is identified by its place among the command's revisions. */
function describeEvent({ type, name, revision }: PrintedEvent, changes: readonly { revision: number }[]): string {
  return `${type} ${name} ${changes.findIndex(change => change.revision === revision)}`
}

it.skipIf(!hasKubectl).each(['label', 'kubelets', 'long'] as const)(
  'shows the events that a real kubectl prints: %s (needs kubectl 1.34)',
  { tags: 'full', timeout: 180_000 },
  async name => {
    const input = readWatchInput(OWN_WATCHES[name])!
    const recording = await recordWrites(input)
    const { panels } = await playStory(OWN_WATCHES[name])

    const cluster = createExampleCluster({ serviceType: 'none' })
    const cache = getApiServer(cluster).server.caches[input.watchers[0]!.resource]!
    const served = await serveCluster(cluster, { clock: onDemandClock })
    const kubectl = createKubectlRunner(served)
    onTestFinished(async () => {
      await served.close()
      kubectl.close()
    })
    const run = async (command: string) => {
      expect(await kubectl.run({ line: command.replace('kubectl ', '') })).toMatchObject({ code: 0 })
      pass(cluster, 20_000)
    }

    for (const command of input.setup) await run(command)
    const watches = input.watchers.map(watcher => startWatch(kubectl.home, watcher))
    const listOpenWatches = () => getApiClient(cluster, 'kubectl').exchanges.filter(({ response }) => response?.watch)
    await expect.poll(listOpenWatches, POLL).toHaveLength(watches.length)

    for (const { command, revisions, watchers } of recording) {
      const since = cache.revision
      const isNew = ({ revision }: { revision: number }) => revision > since
      await run(command)

      const changes = revisions.map(({ number, object }) => ({ revision: number, name: object.metadata.name }))
      const listPrinted = () =>
        watches.map(events => events.filter(isNew).map(event => describeEvent(event, cache.events.filter(isNew))))
      const expected = watchers.map(({ events }) =>
        changes
          .filter(({ revision }) => events.has(revision))
          .map(change => describeEvent({ ...change, type: events.get(change.revision)! }, changes)),
      )
      await expect.poll(listPrinted, POLL).toEqual(expected)

      for (const [panel, printed] of listPrinted().entries()) {
        const events = panels[panel]!.rows.filter(({ kind }) => kind === 'event')
        const drawn = changes.flatMap(change =>
          events
            .filter(({ revision }) => revision === change.revision)
            .map(({ label }) => describeEvent({ ...change, type: String(label) }, changes)),
        )
        expect(drawn).toEqual(printed)
      }
    }
  },
)
