import { defineScene, noInput } from '#kubernetes/scenes'
import { playNodeFailure } from './helpers/node-failure.ts'

const steps = ['tolerated', 'evicted', 'replaced', 'bound', 'ready', 'repaired']
const VISIBLE_ACTORS = [
  'endpointslice-controller',
  'taint-eviction-controller',
  'replicaset-controller',
  'kube-scheduler',
]

/** The node stays unreachable, so its pod is evicted and replaced. */
export default defineScene<null>({
  name: 'node-lost',
  example: null,
  read: noInput,
  printedSteps: steps,

  script(_, show) {
    playNodeFailure(
      (step, params, content) =>
        steps.includes(step) &&
        show(step, params, { ...content, actors: content.actors!.filter(({ id }) => VISIBLE_ACTORS.includes(id)) }),
    )
  },
})
