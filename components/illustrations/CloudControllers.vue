<script setup lang="ts">
import { getDeckLanguage } from '../../packages/client/src/slide/deck-language.ts'
import SteppedIllustration from '../../packages/scenes/src/illustration/SteppedIllustration.vue'
import { drawCloudControllers } from '../../talk/components/illustrations/cloud-controllers.ts'

/** The three jobs of the cloud-controller-manager. */
</script>

<template>
  <SteppedIllustration name="CloudControllers" :frames="drawCloudControllers(getDeckLanguage())" />
</template>
