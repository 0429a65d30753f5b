<script setup lang="ts">
import { getDeckLanguage } from '../../packages/client/src/slide/deck-language.ts'
import SteppedIllustration from '../../packages/kubernetes/src/illustration/SteppedIllustration.vue'
import { drawThenAndNow } from '../../talk/components/illustrations/then-and-now.ts'

/** The original article's two cases, and who owns each product today. */
</script>

<template>
  <SteppedIllustration name="ThenAndNow" :frames="drawThenAndNow(getDeckLanguage())" />
</template>
