<script setup lang="ts">
import type { NodeInput, PodInput, RunningPodInput } from '../packages/kubernetes/src/scheduler/input/cluster-input.ts'
import { getTagInput } from '../packages/kubernetes/src/scenes/scene-tags.ts'
import Scene from './Scene.vue'

/** A Kubernetes object, or a List of them. A string is the path of its file, or its YAML. */
interface Manifest {
  kind: string
  [field: string]: unknown
}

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
 * @see {@link file://./../talk/scenes/scheduler-decision.ts} the script
 * @see {@link file://./../packages/kubernetes/src/view/draw/charts/scheduling/index.ts} the chart
 */
const props = withDefaults(
  defineProps<{
    /**
     * Up to 50 nodes, such as a file with the output of `kubectl get nodes -o yaml`. The short form has `name`, `cpu`
     * and `memory`, and optionally `requested`, `taints`, `labels` and resources such as `nvidia.com/gpu`. Defaults to
     * snippets/nodes.yaml.
     */
    nodes?: string | Manifest | (string | Manifest | NodeInput)[]
    /**
     * The Pod, Deployment or StatefulSet to schedule, or the path of its file. The short form has any of `name`, `cpu`,
     * `memory`, other resources, `labels`, `priority`, `tolerations`, `nodeSelector`, `affinity` and
     * `topologySpreadConstraints`. Defaults to the requests in snippets/web.yaml.
     */
    pod?: string | Manifest | PodInput | (string | Manifest)[]
    /**
     * The pods that already run, such as a file with the output of `kubectl get pods -A -o yaml`. The short form has
     * `name` and `node`, and optionally `cpu`, `memory`, other resources, `labels`, `priority` and `affinity`.
     */
    pods?: string | Manifest | (string | Manifest | RunningPodInput)[]
    /** With `false`, skips the weighted totals and the next replica if free resources alone explain the choice. */
    points?: boolean
    /** Replaces the captions, in the order of the steps. `null` keeps one. */
    captions?: readonly (string | null)[]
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
  <Scene name="scheduler-decision" :input="getTagInput('SchedulerDecision', props)" :captions :lang :at />
</template>
