/** Each link came from the playground's Link button. `packages/live/test/links.test.ts` opens one of format 1. */
import type { Pod } from '#cluster/objects'
import type { ClusterRun } from '../../packages/live/src/cluster-run.ts'
import { describe, expect, it } from 'vitest'
import { list } from '#cluster/simulation'
import { seekRun } from '../../packages/live/src/cluster-run.ts'
import { runCommand } from '../../packages/live/src/exercises/headless.ts'
import { openLink } from '../../packages/live/src/open-link.ts'
import { getSwitches } from '../../packages/live/src/switches.ts'
import { FIXTURES, readText } from '../talk/create-clone.ts'

const COMMANDS = [
  'create configmap pond --from-literal=frogs=forty',
  'scale deployment web --replicas=5',
  'cordon node-1',
  'stop node-2',
]

const NODES_BY_POD = {
  'web-5cc9cc9585-8xgrh': 'node-4',
  'web-5cc9cc9585-bhr6v': 'node-1',
  'web-5cc9cc9585-fvqk5': 'node-2',
  'web-5cc9cc9585-mkhjv': 'node-3',
  'web-5cc9cc9585-n4r6l': 'node-2',
}

async function openStoredLink(release: string): Promise<ClusterRun> {
  const opened = await openLink(readText(FIXTURES, release, 'link.txt'))
  if (typeof opened === 'string') throw new TypeError(`The link is ${opened}`)
  return opened.run
}

async function readField(run: ClusterRun, target: string, path: string): Promise<string> {
  const { printed } = await runCommand(run, `kubectl get ${target} -o jsonpath='{${path}}'`)
  return printed.trim()
}

describe.each(['9b7368f', '0.14.0', '0.15.0'])('a link of %s', release => {
  it('opens with the same objects, and its node still stopped', async () => {
    const run = await openStoredLink(release)
    const placements = list<Pod>(run.cluster, 'pods').map(({ metadata, spec }) => [metadata.name, spec?.nodeName])
    const stopped = getSwitches(run.cluster).filter(({ state }) => state !== 'on')

    expect(Object.fromEntries(placements)).toEqual(NODES_BY_POD)
    expect(stopped.map(({ id }) => id)).toEqual(['node-2'])
    expect(await readField(run, 'configmap pond', '.data.frogs')).toBe('forty')
    expect(await readField(run, 'node node-1', '.spec.unschedulable')).toBe('true')
  })

  it('has its history, and rewinds', async () => {
    const run = await openStoredLink(release)
    const { actions } = run.history
    expect(actions.flatMap(({ name }) => name ?? [])).toEqual(COMMANDS)

    seekRun(run, actions[0]!.at - 1)
    expect(list(run.cluster, 'pods')).toHaveLength(3)
  })
})
