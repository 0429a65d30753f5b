// @module-tag slow
import type { StepDrawing } from '#scenes/shapes'
import { describe, expect, it } from 'vitest'
import { readMessages } from '#client/catalogs'
import { languages } from '#client/messages'
import { createTranslator } from '#client/translate'
import { createFromManifest, joinNode, kubectl, pass, startCluster } from '#cluster/simulation'
import { sum } from '#compiler/sum'
import { drawFrames } from '#scenes/draw'
import { DEPLOYMENT_MANIFEST, running, takeSnapshot } from '#scenes/script'
import { VIEW_SIZE } from '#scenes/size'
import { createClusterRenderer } from '../src/ui/cluster-renderer.ts'
import { createViewState, resetViewState, updateViewState } from '../src/view-state.ts'

const cardKinds = /^(?:Deployment|ReplicaSet|EndpointSlice|Pod|Node)\//

/** Lists elements that overflow the view and cards that overlap. */
function findLayoutProblems({ parts }: StepDrawing): string[] {
  const cards = parts.filter(({ id }) => cardKinds.test(id)).sort((a, b) => a.x - b.x)
  return [
    ...parts.filter(({ x, w }) => x < -4 || x + w > VIEW_SIZE.width + 4).map(({ id }) => `${id} sticks out`),
    ...cards
      .slice(1)
      .filter(({ x }, at) => x < cards[at]!.x + cards[at]!.w)
      .map(({ id }) => `${id} lies on another card`),
  ]
}

/** Counts the pods shown as cards and inside nodes. */
function countPods({ parts }: StepDrawing): [cards: number, processes: number] {
  const getTexts = ({ marks }: StepDrawing['parts'][number]) =>
    [...marks.matchAll(/<text[^>]*>([^<]*)/g)].map(([, text]) => text!)
  const counted = parts
    .filter(({ id }) => id.startsWith('Pod/'))
    .map(part =>
      Number(
        getTexts(part)
          .find(text => text.startsWith('× '))
          ?.slice(2) ?? 1,
      ),
    )
  const crowds = parts.filter(({ id }) => id.endsWith('/pods')).map(part => Number(getTexts(part)[0]))
  const named = parts.filter(({ id }) => /^[a-z\d]{5}$/.test(id))
  return [sum(counted), sum(crowds) + named.length]
}

function createManifest(replicas: number) {
  return DEPLOYMENT_MANIFEST.replace('replicas: 3', `replicas: ${replicas}`).replace('cpu: 2', 'cpu: 1')
}

it("keeps the order of the scene's nodes when others are added", () => {
  const cluster = running()
  joinNode(cluster)
  pass(cluster, 5_000)
  const nodes = ['node-5', 'node-1', 'node-2', 'node-4']
  const { cluster: _, ...content } = takeSnapshot(cluster, { actors: ['kube-scheduler'], cards: ['Pod/*'], nodes })
  const frame = { index: 0, caption: { key: 'scene.verb.wakes' }, ...content }
  const { drawing } = createClusterRenderer([frame], createTranslator('en', readMessages('en')), false)(
    createViewState(cluster, frame).content,
    [],
    0,
  )
  const order = drawing.parts
    .filter(({ id }) => /^(?:node|gpu)-\d$/.test(id))
    .sort((a, b) => a.x - b.x)
    .map(({ id }) => id)
  expect(order).toEqual(['gpu-1', 'node-3', ...nodes])
})

describe.each(languages)('a crowded cluster view (%s)', language => {
  const translate = createTranslator(language, readMessages(language))

  it.each([
    [3, 5],
    [12, 40],
  ])('shows %i nodes and %i pods without duplicates', (nodes, replicas) => {
    const cluster = startCluster({
      nodes: Array.from({ length: nodes }, () => ({ capacity: { cpu: '64', memory: '256Gi', pods: '110' } })),
    })
    createFromManifest(cluster, createManifest(replicas))
    pass(cluster, 20_000)
    const names = Array.from({ length: nodes }, (_, at) => `node-${at + 1}`)
    const { cluster: _, ...content } = takeSnapshot(cluster, {
      actors: ['kubectl', 'kube-scheduler'],
      cards: ['Deployment/*', 'ReplicaSet/*', 'Pod/*'],
      nodes: names,
    })
    const [drawing] = drawFrames([{ index: 0, caption: { key: 'scene.verb.wakes' }, ...content }], translate)
    expect(findLayoutProblems(drawing!)).toEqual([])
    expect(countPods(drawing!)).toEqual([replicas, replicas])
  })

  it('fits a Deployment scaled to 30 and restores the layout after scaling down', () => {
    const cluster = running()
    const sight = createViewState(cluster)
    const paint = createClusterRenderer([], translate, false)
    const scale = (replicas: number) =>
      kubectl(cluster, {
        method: 'PATCH',
        path: '/apis/apps/v1/namespaces/default/deployments/web',
        headers: { 'content-type': 'application/merge-patch+json' },
        body: { spec: { replicas } },
      })
    const watch = (ms: number) =>
      Array.from({ length: ms / 100 }).flatMap(() => {
        pass(cluster, 100)
        return updateViewState(cluster, sight) ? [paint(sight.content, [], 0).drawing] : []
      })
    const getPositions = ({ parts }: StepDrawing) =>
      Object.fromEntries(parts.filter(({ id }) => cardKinds.test(id)).map(({ id, x }) => [id, x]))
    const before = paint(sight.content, [], 0).drawing
    scale(30)
    const grown = watch(5_000)
    expect(grown.flatMap(findLayoutProblems)).toEqual([])
    expect(countPods(grown.at(-1)!)[0]).toBe(30)
    scale(3)
    const again = watch(40_000)
    expect(again.flatMap(findLayoutProblems)).toEqual([])
    resetViewState(cluster, sight)
    const places = getPositions(paint(sight.content, [], 0).drawing)
    const stayed = Object.entries(getPositions(before)).filter(([id]) => id in places)
    expect(stayed.length).toBeGreaterThan(1)
    expect(places).toMatchObject(Object.fromEntries(stayed))
  })
})
