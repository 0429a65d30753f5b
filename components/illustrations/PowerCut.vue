<script setup lang="ts">
import { getDeckLanguage } from '../../packages/client/src/slide/deck-language.ts'
import ClusterOverlay from '../../packages/live/src/ui/ClusterOverlay.vue'
import SteppedIllustration from '../../packages/scenes/src/illustration/SteppedIllustration.vue'
import { drawPowerCut } from '../../talk/components/illustrations/power-cut.ts'

/** The power cut at 3:07. Its two steps are the first two of `node-silent`, whose clusters the T key opens. */
</script>

<template>
  <SteppedIllustration v-slot="{ step }" name="PowerCut" :frames="drawPowerCut(getDeckLanguage())">
    <ClusterOverlay name="power-cut" :step="`node-silent/${step}`" />
  </SteppedIllustration>
</template>
