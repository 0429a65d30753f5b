<script setup lang="ts">
import { getDeckLanguage } from '../../packages/client/src/slide/deck-language.ts'
import SteppedIllustration from '../../packages/scenes/src/illustration/SteppedIllustration.vue'
import { drawWrongChain } from '../../talk/components/illustrations/wrong-chain.ts'

/** Components don't call each other in a chain: they all go through the API server. */
</script>

<template>
  <SteppedIllustration name="WrongChain" :frames="drawWrongChain(getDeckLanguage())" />
</template>
