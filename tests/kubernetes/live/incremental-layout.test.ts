// @module-tag full
import type { Scene } from '../../../packages/scenes/src/frames/scene.ts'
import { expect, it } from 'vitest'
import { deserializeSimulation } from '#cluster/checkpoint'
import { switchNode } from '#cluster/kubelet'
import { kubectl, operate, pass } from '#cluster/simulation'
import { readMessages } from '../../../packages/client/src/locales/read.ts'
import { createTranslator } from '../../../packages/client/src/locales/translate.ts'
import schedulerDecision from '../../../packages/components/src/scheduler/scheduler-decision.ts'
import etcdWatch from '../../../packages/components/src/watch/etcd-watch.ts'
import { createClusterRenderer } from '../../../packages/live/src/ui/cluster-renderer.ts'
import { createViewState, updateViewState } from '../../../packages/live/src/view-state.ts'
import { VIEW_SIZE } from '../../../packages/scenes/src/draw/view-size.ts'
import { playWithCheckpoints } from '../../../packages/scenes/src/frames/play.ts'
import nodeLost from '../../../talk/scenes/node-lost.ts'
import nodeSilent from '../../../talk/scenes/node-silent.ts'

const playedNodeLost = playWithCheckpoints(nodeLost)

it.each([400, 800, 1_200, 1_600, 2_000, 3_000, 5_000])(
  'shows the card of a restarted node even if its slot was taken (%i ms)',
  time => {
    const { frames, clusters } = playedNodeLost
    const cluster = deserializeSimulation(clusters[2]!)
    const viewState = createViewState(cluster, frames[2])
    const render = createClusterRenderer(frames, createTranslator('en', readMessages('en')), false)
    let drawn = render(viewState.content, [], 0)
    const run = (ms: number) => {
      for (const end = cluster.now + ms; cluster.now < end;) {
        pass(cluster, 200)
        if (updateViewState(cluster, viewState)) drawn = render(viewState.content, [], drawn.drawing.index + 1)
      }
    }
    for (const replicas of [1, 2]) {
      kubectl(cluster, {
        method: 'PATCH',
        path: '/apis/apps/v1/namespaces/default/deployments/web',
        headers: { 'content-type': 'application/merge-patch+json' },
        body: { spec: { replicas } },
      })
      run(time)
    }
    switchNode(cluster, 'node-2', 'start').forEach(each => operate(cluster, each))
    run(20_000)
    expect(drawn.drawing.parts.map(({ id }) => id)).toContain('Node/node-2')
  },
)

it.each(['en', 'fr'] as const)(
  'labels every component within the view, including idle and newly added ones (%s)',
  language => {
    const { frames, clusters } = playedNodeLost
    const cluster = deserializeSimulation(clusters[2]!)
    // The Deployment's card changes once all five pods run, and they need the room.
    kubectl(cluster, { method: 'DELETE', path: '/api/v1/namespaces/other-teams/pods?gracePeriodSeconds=0' })
    const viewState = createViewState(cluster, frames[2])
    const render = createClusterRenderer(frames, createTranslator(language, readMessages(language)), false)
    kubectl(cluster, {
      method: 'PATCH',
      path: '/apis/apps/v1/namespaces/default/deployments/web',
      headers: { 'content-type': 'application/merge-patch+json' },
      body: { spec: { replicas: 5 } },
    })
    const seen = new Set<string>()
    for (let index = 0; index < 100; index++) {
      pass(cluster, 200)
      if (!updateViewState(cluster, viewState)) continue
      const { parts } = render(viewState.content, [], index).drawing
      const workers = parts.filter(({ id }) => id.endsWith('-controller') || id === 'kube-scheduler')
      for (const { id, x, w, marks } of workers) {
        expect(x, id).toBeGreaterThanOrEqual(0)
        expect(x + w, id).toBeLessThanOrEqual(VIEW_SIZE.width)
        expect(marks, id).toContain('<text')
        seen.add(id)
      }
    }
    expect([...seen]).toContain('deployment-controller')
  },
)

it('keeps the components apart in French', () => {
  const { frames, clusters } = playWithCheckpoints(nodeSilent)
  const { content } = createViewState(deserializeSimulation(clusters[0]!), frames[0])
  const { parts } = createClusterRenderer(frames, createTranslator('fr', readMessages('fr')), false)(
    content,
    [],
    0,
  ).drawing
  const badges = parts.filter(({ id }) => content.actors.some(actor => actor.id === id)).toSorted((a, b) => a.x - b.x)
  const gaps = badges.slice(1).map(({ x }, index) => x - badges[index]!.x - badges[index]!.w)

  expect(badges).toHaveLength(content.actors.length)
  expect(Math.min(...gaps)).toBeGreaterThanOrEqual(6)
  // “serveur d’API”, the longest of the control plane's switches, ends there.
  expect(parts.find(({ id }) => id === 'gpu-1')!.x).toBeGreaterThan(144)
})

it.each([etcdWatch, schedulerDecision, nodeSilent, nodeLost] as Scene[])(
  'draws the cluster of every step of $name, which is itself shown as a chart',
  scene => {
    const { frames, clusters } = playWithCheckpoints(scene)
    for (const frame of frames) {
      const { content } = createViewState(deserializeSimulation(clusters[frame.index]!), frame)
      for (const isTall of [false, true]) {
        const render = createClusterRenderer(frames, createTranslator('en', readMessages('en')), isTall)
        const { parts } = render(content, [], 0).drawing
        expect(parts.map(({ id }) => id)).toEqual(expect.arrayContaining(['api', 'node-2']))
        expect(parts.filter(({ x, y, marks }) => Number.isNaN(x + y) || marks.includes('NaN'))).toEqual([])
      }
    }
  },
)
