<script setup lang="ts">
import { getDeckLanguage } from '../../packages/client/src/slide/deck-language.ts'
import SteppedIllustration from '../../packages/scenes/src/illustration/SteppedIllustration.vue'
import { drawUsageOrRequests } from '../../talk/components/illustrations/usage-or-requests.ts'

/** A busy node that has room, and an idle one that is full. */
</script>

<template>
  <SteppedIllustration name="UsageOrRequests" :frames="drawUsageOrRequests(getDeckLanguage())" />
</template>
