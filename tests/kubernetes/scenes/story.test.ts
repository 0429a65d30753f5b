import type { Simulation } from '#cluster/simulation'
import { describe, expect, it } from 'vitest'
import { ask } from '#cluster/apiserver'
import { readManifests } from '#cluster/objects'
import { createFromManifest } from '#cluster/simulation'
import {
  createExampleCluster,
  DEPLOYMENT_MANIFEST,
  running,
} from '../../../packages/scenes/src/frames/example-cluster.ts'
import { playScene } from '../../../packages/scenes/src/frames/play.ts'
import { tell } from '../../../packages/scenes/src/frames/story.ts'
import deploymentLife from '../../../talk/scenes/deployment-life.ts'

const view = { actors: ['kubectl', 'kube-scheduler'], cards: ['Pod/*'], nodes: ['node-1'] } as const

function scale(cluster: Simulation, replicas: number) {
  return ask(cluster, 'kubectl', {
    method: 'PATCH',
    path: '/apis/apps/v1/namespaces/default/deployments/web',
    headers: { 'content-type': 'application/merge-patch+json' },
    body: { spec: { replicas } },
  })
}

describe('a story', () => {
  it('shows each message after its cause', () => {
    for (const { messages = [] } of playScene(deploymentLife)) {
      const numbers = messages.map(({ id }) => Number(id.slice(1)))
      expect(numbers).toEqual(numbers.toSorted((a, b) => a - b))
    }
  })

  it('turns `notifies` into a watch event', () => {
    const cluster = createExampleCluster()
    const { step } = tell(cluster, view)
    createFromManifest(cluster, DEPLOYMENT_MANIFEST)

    const { messages } = step(['Pod/fvqk5 notifies kube-scheduler'])
    expect(messages).toMatchObject([{ kind: 'wakes', from: 'Pod/fvqk5', to: 'kube-scheduler' }])
  })

  it('throws if the expected message is never sent', { tags: 'slow' }, () => {
    const cluster = createExampleCluster()
    const [manifest] = readManifests(DEPLOYMENT_MANIFEST)
    ask(cluster, 'kubectl', { method: 'POST', path: '/apis/apps/v1/namespaces/default/deployments', body: manifest })
    expect(() => tell(cluster, view).step(['kubectl writes Pod/fvqk5'])).toThrow(
      'ten simulated minutes waiting for: kubectl writes Pod/fvqk5',
    )
  })

  it('changes a card only in the step that shows the write', () => {
    const cluster = createExampleCluster()
    const { step } = tell(cluster, view)
    createFromManifest(cluster, DEPLOYMENT_MANIFEST)
    const { cards } = step(['Pod/fvqk5 notifies kube-scheduler'])
    expect(cards).toEqual([])
    expect(step(['kube-scheduler writes Pod/fvqk5']).cards).toMatchObject([
      { id: 'Pod/fvqk5', field: 'node-2', by: 'kube-scheduler' },
    ])
  })

  it('matches messages from before the story only with recall', () => {
    const cluster = running()
    const startId = cluster.trace.at(-1)!.id
    const { step, recall } = tell(cluster, { ...view, cards: ['ReplicaSet/*'] })
    const getWriteId = (advance: typeof step | typeof recall) =>
      Number(advance(['deployment-controller writes ReplicaSet/5cc9cc9585']).messages![0]!.id.slice(1))
    expect(getWriteId(recall)).toBeLessThanOrEqual(startId)
    scale(cluster, 4)
    expect(getWriteId(step)).toBeGreaterThan(startId)
  })

  it('matches a new message when a line is repeated', () => {
    const cluster = running()
    const { step } = tell(cluster, { ...view, cards: ['Deployment/web'] })
    const getEventId = () => Number(step(['Deployment/web notifies deployment-controller']).messages![0]!.id.slice(1))
    scale(cluster, 4)
    const first = getEventId()
    const sent = cluster.trace.at(-1)!.id
    scale(cluster, 5)
    expect(first).toBeLessThanOrEqual(sent)
    expect(getEventId()).toBeGreaterThan(sent)
  })
})
