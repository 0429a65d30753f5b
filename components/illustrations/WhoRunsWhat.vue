<script setup lang="ts">
import { getDeckLanguage } from '../../packages/client/src/slide/deck-language.ts'
import SteppedIllustration from '../../packages/scenes/src/illustration/SteppedIllustration.vue'
import { drawWhoRunsWhat } from '../../talk/components/illustrations/who-runs-what.ts'

/** Who runs each layer of a cluster with a managed service, a distribution or an installer. */
</script>

<template>
  <SteppedIllustration name="WhoRunsWhat" :frames="drawWhoRunsWhat(getDeckLanguage())" />
</template>
