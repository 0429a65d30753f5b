<script setup lang="ts">
import { getDeckLanguage } from '../../packages/client/src/slide/deck-language.ts'
import SteppedIllustration from '../../packages/scenes/src/illustration/SteppedIllustration.vue'
import { drawWorkerNode } from '../../talk/components/illustrations/worker-node.ts'

/**
 * The kubelet, the runtime, the CNI plugin, CoreDNS and kube-proxy, one after the other.
 * @deprecated Use `PodStartup`.
 */
</script>

<template>
  <SteppedIllustration name="WorkerNode" :frames="drawWorkerNode(getDeckLanguage())" />
</template>
