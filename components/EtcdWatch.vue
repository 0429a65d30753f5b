<script setup lang="ts">
import type { WatchedResource, WatcherInput } from '../talk/scenes/etcd-watch.ts'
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
 * @see {@link file://./../src/kubernetes/view/draw/charts/watch/command.ts} the chart of your own watch
 * @see {@link file://./../src/kubernetes/view/draw/charts/watch/streams.ts} the chart of the talk's example
 */
const props = defineProps<{
  /**
   * One to four clients, each with a `name` and optionally a `resource`, a `namespace`, a `labelSelector`, a
   * `fieldSelector` and the writes during which it is `offline`.
   */
  watchers?: WatcherInput[]
  /** One to six kubectl commands. Each has up to six steps, which follow its revisions. */
  writes?: string[]
  /** Up to six kubectl commands that run before the watches open, and aren't shown. */
  setup?: string[]
  /** YAML by file name, for `kubectl apply -f`. It is published with the slides. */
  files?: Record<string, string>
  /** What the watchers watch unless they name their own, such as `endpointslices`. Defaults to `pods`. */
  resource?: WatchedResource
  /** Replaces the captions, one per step. `null` keeps a step's own. */
  captions?: (string | null)[]
  /** Caption language. Defaults to the deck's. */
  lang?: string
  /** The click at which the animation starts, as for `v-click`. */
  at?: string | number
}>()
</script>

<template>
  <Scene name="etcd-watch" :input="getTagInput('EtcdWatch', props)" :captions :lang :at />
</template>
