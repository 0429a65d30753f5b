/** Shared by the traffic scenes: the Service, its EndpointSlice, and each node's current rules. */
import type { FrameContent, Service, Simulation, Story } from '#kubernetes/scenes'
import type { VisitResult } from './visitor-requests.ts'
import { getPodLetter, observeCluster } from '#kubernetes/scenes'
import { listBackendPods } from './visitor-requests.ts'

export const port = 30080
export const nodes = ['node-1', 'node-2', 'node-4']
export const slice = 'EndpointSlice/web-rwwm2'

export interface TrafficStory extends Story {
  drawn: (content: FrameContent, more?: { visitor?: boolean }) => FrameContent
  /** Shows a request to node-1. Without an answer, the arrow ends there. */
  visited: (answer?: VisitResult) => FrameContent
}

export function startTrafficStory(cluster: Simulation): TrafficStory {
  const story = observeCluster(cluster, {
    actors: ['endpointslice-controller'],
    cards: ['Service/web', slice, 'Pod/8xgrh'],
    nodes,
    field: object =>
      object.kind === 'Service'
        ? { key: 'scene.board.port', params: { port: String((object as Service).spec!.ports![0]!.nodePort) } }
        : undefined,
  })
  /** Adds each kernel's current rule. The pod's card appears only while it isn't ready. */
  const drawn = (content: FrameContent, { visitor = false } = {}): FrameContent => ({
    ...content,
    cards: content.cards!.filter(({ kind, field }) => kind !== 'Pod' || field !== 'Ready'),
    nodes: content.nodes!.map(node => {
      const to = listBackendPods(cluster, node.id)
        .map(id => ({ id, name: getPodLetter(id) }))
        .sort((a, b) => a.name.localeCompare(b.name))
      return { ...node, kernel: { rule: { key: 'scene.board.rule', params: { count: to.length } }, to } }
    }),
    ...(visitor && { visitor: { name: { key: 'scene.board.visitor' } } }),
  })
  const visited = (answer?: VisitResult) =>
    drawn(
      story.step([
        ['visitor visits node-1/kernel', { word: `node-1:${port}` }],
        ...(answer ? [[`node-1/kernel visits ${answer.pod}`, { word: '' }] as const] : []),
      ]),
      { visitor: true },
    )
  return { ...story, drawn, visited }
}
