<script setup lang="ts">
import { getDeckLanguage } from '../../packages/client/src/slide/deck-language.ts'
import SteppedIllustration from '../../packages/scenes/src/illustration/SteppedIllustration.vue'
import { drawCncfLandscape } from '../../talk/components/illustrations/cncf-landscape.ts'

/** The CNCF between the companies that fund it and the projects that it hosts. */
</script>

<template>
  <SteppedIllustration name="LandscapeLayers" :frames="drawCncfLandscape(getDeckLanguage())" />
</template>
