<script setup lang="ts">
import { getDeckLanguage } from '../../packages/client/src/slide/deck-language.ts'
import SteppedIllustration from '../../packages/scenes/src/illustration/SteppedIllustration.vue'
import { drawBareMetal } from '../../talk/components/illustrations/bare-metal.ts'

/** What a cloud supplies, and you have to supply on bare metal. */
</script>

<template>
  <SteppedIllustration name="BareMetal" :frames="drawBareMetal(getDeckLanguage())" />
</template>
