<script setup lang="ts">
import type { NodeInput, PodInput } from '../talk/scenes/scheduler-decision.ts'
import { getMaxSteps } from '../src/kubernetes/scenes/reactive-scenes.ts'
import { getTagInput } from '../src/kubernetes/scenes/scene-tags.ts'
import Scene from './Scene.vue'

/**
 * Animates a scheduler decision: filter the nodes, score them, bind the pod. The simulated scheduler runs again
 * whenever a prop changes.
 *
 * @example
 * <SchedulerDecision
 *   :nodes="[{ name: 'a', cpu: 4, memory: '8Gi', labels: { disk: 'ssd' } }, { name: 'b', cpu: 8, memory: '32Gi' }]"
 *   :pod="{ name: 'db', cpu: 2, nodeSelector: { disk: 'ssd' } }"
 * />
 *
 * @see {@link file://./../talk/scenes/scheduler-decision.ts} the script
 * @see {@link file://./../src/kubernetes/view/draw/charts/scheduling.ts} the chart
 */
const props = withDefaults(
  defineProps<{
    /**
     * One to five nodes, each with `name`, `cpu` and `memory`, and optionally `used`, `taints` and `labels`. Defaults
     * to snippets/nodes.yaml.
     */
    nodes?: NodeInput[]
    /**
     * The pod to schedule: any of `name`, `cpu`, `memory`, `tolerations`, `nodeSelector` and `affinity.nodeAffinity`.
     * Defaults to the requests in snippets/web.yaml.
     */
    pod?: PodInput
    /** With `false`, skips the weighted totals and the next replica if free resources alone explain the choice. */
    points?: boolean
    /** Caption language. Defaults to the deck's. */
    lang?: string
    /** The click at which the animation starts, as for `v-click`. */
    at?: string | number
  }>(),
  // Vue would turn a missing boolean into false.
  { points: undefined },
)

const maxSteps = getMaxSteps('scheduler-decision')
</script>

<template>
  <Scene name="scheduler-decision" :input="getTagInput('SchedulerDecision', props)" :max-steps :lang :at />
</template>
