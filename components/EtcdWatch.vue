<script setup lang="ts">
import { getTagInput } from '../src/kubernetes/scenes/scene-tags.ts'
import Scene from './Scene.vue'

/**
 * Animates watch notifications: a write becomes a revision in etcd, and the API server sends it to the clients that
 * watch it. The steps are in talk/scenes/etcd-watch.ts, and the captions in talk/locales/.
 */
defineProps<{
  /** Caption language. Defaults to the deck's. */
  lang?: string
  /** The click at which the animation starts, as for `v-click`. */
  at?: string | number
}>()
</script>

<template>
  <Scene name="etcd-watch" :input="getTagInput('EtcdWatch')" :lang :at />
</template>
