<script setup lang="ts">
import type { PrebuiltWatch } from '../packages/kubernetes/src/watch/input/prebuilt-watch.ts'
import type { WatchedResource, WatcherInput } from '../packages/kubernetes/src/watch/etcd-watch.ts'
import { getTagInput } from '../packages/kubernetes/src/scenes/scene-tags.ts'
import Scene from './Scene.vue'

/**
 * Animates watch notifications: a write becomes a revision in etcd, and the API server sends it to the watchers whose
 * selector matches. Without `watchers` and `writes`, it plays the talk's example.
 *
 * @example
 * <EtcdWatch
 *   :watchers="[{ name: 'frontend', labelSelector: 'app=web' }, { name: 'audit' }]"
 *   :files="['./k8s/web.yaml']"
 *   :writes="['kubectl apply -f web.yaml', 'kubectl label pod web app-']"
 * />
 *
 * @see {@link file://./../talk/scenes/etcd-watch.ts} the script
 * @see {@link file://./../packages/kubernetes/src/view/draw/charts/watch/streams.ts} the chart
 */
const props = defineProps<{
  /**
   * One to four clients, each with a `name` and optionally a `resource`, a `namespace`, a `labelSelector`, a
   * `fieldSelector` and the writes during which it is `offline`.
   */
  watchers?: WatcherInput[]
  /** One to six kubectl commands. Each has up to six steps, which follow its revisions. One that fails starts with `!`. */
  writes?: string[]
  /** Up to six kubectl commands that run before the watches open, and aren't shown. */
  setup?: string[]
  /**
   * The paths of the files that the commands read, relative to the slide. They are read at build time, and aren't
   * published. An object with YAML by file name works too, and is published.
   */
  files?: string[] | Record<string, string>
  /** @internal The build replaces the props of a watch that reads files with its frames. */
  prebuilt?: PrebuiltWatch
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
