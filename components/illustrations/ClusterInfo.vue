<script setup lang="ts">
import { getDeckLanguage } from '../../packages/client/src/slide/deck-language.ts'
import SteppedIllustration from '../../packages/scenes/src/illustration/SteppedIllustration.vue'
import { drawClusterInfo } from '../../talk/components/illustrations/cluster-info.ts'

/** kubectl's first request to a cluster, and its output. */
</script>

<template>
  <SteppedIllustration name="ClusterInfo" :frames="drawClusterInfo(getDeckLanguage())" />
</template>
