<script setup lang="ts">
import { getDeckLanguage } from '../../packages/client/src/slide/deck-language.ts'
import SteppedIllustration from '../../packages/scenes/src/illustration/SteppedIllustration.vue'
import { drawPodStartup } from '../../talk/components/illustrations/pod-startup.ts'

/** The kubelet, the runtime and the CNI plugin start a pod. */
</script>

<template>
  <SteppedIllustration name="PodStartup" :frames="drawPodStartup(getDeckLanguage())" />
</template>
