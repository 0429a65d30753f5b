<script setup lang="ts">
import { getTagInput, PLAYBACK_PROPS } from '../packages/components/src/scene-tags.ts'
import { SCHEDULER_PROPS } from '../packages/components/src/scheduler/input/scheduler-props.ts'
import Scene from './Scene.vue'

/**
 * Animates a scheduler decision: filter the nodes, score them, bind the pod. The simulated scheduler runs again
 * whenever a prop changes. A path is relative to the slide, and is read at build time, so it must be a literal.
 *
 * @example
 * <SchedulerDecision nodes="./nodes.yaml" pod="./web.yaml" />
 *
 * @example
 * <SchedulerDecision
 *   :nodes="[{ name: 'a', cpu: 4, memory: '8Gi', labels: { disk: 'ssd' } }, { name: 'b', cpu: 8, memory: '32Gi' }]"
 *   :pod="{ name: 'db', cpu: 2, nodeSelector: { disk: 'ssd' } }"
 * />
 *
 * @example
 * <SchedulerDecision nodes="./nodes.yaml" pod="./moth.yaml" :commands="['kubectl taint node node-1 maintenance-']" />
 *
 * @see {@link file://./../packages/components/src/scheduler/input/scheduler-props.ts} the props
 * @see {@link file://./../packages/components/src/scheduler/scheduler-decision.ts} the script
 * @see {@link file://./../packages/components/src/scheduler/picture/index.ts} the chart
 */
const props = defineProps({ ...SCHEDULER_PROPS, ...PLAYBACK_PROPS })
</script>

<template>
  <Scene name="scheduler-decision" :input="getTagInput('SchedulerDecision', props)" :captions :lang :at />
</template>
