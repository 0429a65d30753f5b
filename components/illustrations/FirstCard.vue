<script setup lang="ts">
import { getDeckLanguage } from '../../packages/client/src/slide/deck-language.ts'
import SteppedIllustration from '../../packages/scenes/src/illustration/SteppedIllustration.vue'
import { drawFirstCard } from '../../talk/components/illustrations/first-card.ts'

/** An object in the API server, with its spec and status. */
</script>

<template>
  <SteppedIllustration name="FirstCard" :frames="drawFirstCard(getDeckLanguage())" />
</template>
