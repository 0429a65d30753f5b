/**
 * Notes on each node for how long its kubelet may keep Secrets and ConfigMaps without asking.
 * Models pkg/controller/ttl/ttl_controller.go
 */
import type { Node } from '../../objects.ts'
import type { Controller, Sync } from '../controller.ts'
import { get, list, patching, send } from '../controller.ts'

const annotation = 'node.alpha.kubernetes.io/ttl'

/** Seconds by the number of nodes above which they hold. */
const steps = [[1800, 300], [900, 60], [450, 30], [90, 15]] as const
/** Below a step's lower end the next one holds; a cluster of up to 100 nodes has none. */
const smallest = 100

function* sync(name: string): Sync {
  const node = yield* get<Node>('nodes', name)
  if (!node)
    return
  const size = (yield* list('nodes')).length
  const seconds = size <= smallest ? 0 : steps.find(([least]) => size > least)![1]
  if (node.metadata.annotations?.[annotation] !== String(seconds))
    yield* send(patching('nodes', node, { metadata: { annotations: { [annotation]: String(seconds) } } }))
}

export const ttlController: Controller = {
  name: 'ttl-controller',
  watches: ['nodes'],
  keysOf: ({ key, before, object }) =>
    before && before.metadata.annotations?.[annotation] === object?.metadata.annotations?.[annotation] ? [] : [key],
  sync,
}
