<script setup lang="ts">
import { getDeckLanguage } from '../../src/components/slide/deck-language.ts'
import { drawCncfLandscape } from '../../talk/components/illustrations/cncf-landscape.ts'
import SteppedIllustration from '../../talk/components/illustrations/SteppedIllustration.vue'

/** The CNCF's projects by maturity level, and the landscape's main categories. */
</script>

<template>
  <SteppedIllustration name="LandscapeLayers" :frames="drawCncfLandscape(getDeckLanguage())" />
</template>
