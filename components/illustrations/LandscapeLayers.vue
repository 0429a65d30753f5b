<script setup lang="ts">
import { getDeckLanguage } from '../../packages/client/src/slide/deck-language.ts'
import SteppedIllustration from '../../packages/kubernetes/src/illustration/SteppedIllustration.vue'
import { drawCncfLandscape } from '../../talk/components/illustrations/cncf-landscape.ts'

/** The layers of the CNCF landscape, with a few graduated projects each. */
</script>

<template>
  <SteppedIllustration name="LandscapeLayers" :frames="drawCncfLandscape(getDeckLanguage())" />
</template>
