<script setup lang="ts">
import type { NodeInput, PodInput } from '../talk/scenes/cluster-input.ts'
import { getTagInput } from '../src/kubernetes/scenes/scene-tags.ts'
import Scene from './Scene.vue'

/**
 * Animates a scheduler decision: filter the nodes, score them, bind the pod. It is simulated at build time, so write
 * the props as literals. The steps are in talk/scenes/scheduler-decision.ts, and the captions in talk/locales/.
 */
const props = withDefaults(
  defineProps<{
    /** One to five nodes. Defaults to snippets/nodes.yaml. */
    nodes?: NodeInput[]
    /** The pod to schedule. Defaults to the requests in snippets/web.yaml. */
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
</script>

<template>
  <Scene name="scheduler-decision" :input="getTagInput('SchedulerDecision', props)" :lang :at />
</template>
