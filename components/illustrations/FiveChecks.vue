<script setup lang="ts">
import { getDeckLanguage } from '../../packages/client/src/slide/deck-language.ts'
import SteppedIllustration from '../../packages/scenes/src/illustration/SteppedIllustration.vue'
import { drawFiveChecks } from '../../talk/components/illustrations/five-checks.ts'

/** The API server's five request stages: validation rejects one object, and admission adds a toleration to another. */
</script>

<template>
  <SteppedIllustration name="FiveChecks" :frames="drawFiveChecks(getDeckLanguage())" />
</template>
