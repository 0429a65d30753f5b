<script setup lang="ts">
import { getDeckLanguage } from '../../packages/client/src/slide/deck-language.ts'
import SteppedIllustration from '../../packages/scenes/src/illustration/SteppedIllustration.vue'
import { drawPowerCut } from '../../talk/components/illustrations/power-cut.ts'

/** Pod B on its node, which then loses power. */
</script>

<template>
  <SteppedIllustration name="PowerCut" :frames="drawPowerCut(getDeckLanguage())" />
</template>
