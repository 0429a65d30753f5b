<script setup lang="ts">
import { getTagInput, PLAYBACK_PROPS } from '../packages/components/src/scene-tags.ts'
import { WATCH_PROPS } from '../packages/components/src/watch/input/watch-props.ts'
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
 * @example
 * <EtcdWatch :watchers="[{ name: 'worker', prefix: '/jobs/' }]" :writes="['etcdctl put /jobs/1 queued']" />
 *
 * @see {@link file://./../packages/components/src/watch/input/watch-props.ts} the props
 * @see {@link file://./../packages/components/src/watch/etcd-watch.ts} the script
 * @see {@link file://./../packages/components/src/watch/picture/index.ts} the example's chart
 * @see {@link file://./../packages/components/src/watch/panels/index.ts} the panels
 */
const props = defineProps({ ...WATCH_PROPS, ...PLAYBACK_PROPS })
</script>

<template>
  <Scene name="etcd-watch" :input="getTagInput('EtcdWatch', props)" :captions :lang :at />
</template>
