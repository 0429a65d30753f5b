<script setup lang="ts">
import type { WatchedResource, WatcherInput } from '../talk/scenes/etcd-watch.ts'
import { computed } from 'vue'
import { getTagInput } from '../src/kubernetes/scenes/scene-tags.ts'
import Scene from './Scene.vue'

/**
 * Animates watch notifications: a write becomes a revision in etcd, and the API server sends it to the watchers whose
 * selector matches. Without `watchers` and `writes`, it plays the talk's example.
 *
 * @example
 * <EtcdWatch
 *   :watchers="[{ name: 'frontend', labelSelector: 'app=web' }, { name: 'audit' }]"
 *   :setup="['kubectl run a --image=nginx -l app=web']"
 *   :writes="['kubectl label pod a app-']"
 * />
 *
 * @see {@link file://./../talk/scenes/etcd-watch.ts} the script
 * @see {@link file://./../src/kubernetes/view/draw/charts/watch-command.ts} the chart of your own watch
 * @see {@link file://./../src/kubernetes/view/draw/charts/watch-streams.ts} the chart of the talk's example
 */
const props = defineProps<{
  /** One to four clients, each with a `name` and optionally a `labelSelector` and a `fieldSelector`. */
  watchers?: WatcherInput[]
  /** One to six kubectl commands. Each has two steps: etcd stores it, then the watchers get their events. */
  writes?: string[]
  /** Up to six kubectl commands that run before the watches open, and aren't shown. */
  setup?: string[]
  /** What they all watch: `pods` (the default), `configmaps`, `secrets`, `services`, `deployments` or `nodes`. */
  resource?: WatchedResource
  /** Caption language. Defaults to the deck's. */
  lang?: string
  /** The click at which the animation starts, as for `v-click`. */
  at?: string | number
}>()

const EXAMPLE_STEPS = 6
const STEPS_PER_WRITE = 2

const maxSteps = computed(() => (props.writes?.length ? STEPS_PER_WRITE * props.writes.length : EXAMPLE_STEPS))
</script>

<template>
  <Scene name="etcd-watch" :input="getTagInput('EtcdWatch', props)" :max-steps :lang :at />
</template>
