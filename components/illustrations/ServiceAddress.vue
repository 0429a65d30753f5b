<script setup lang="ts">
import { getDeckLanguage } from '../../packages/client/src/slide/deck-language.ts'
import SteppedIllustration from '../../packages/scenes/src/illustration/SteppedIllustration.vue'
import { drawServiceAddress } from '../../talk/components/illustrations/service-address.ts'

/** Why a Service exists: a pod's IP address changes, and the Service's stays. */
</script>

<template>
  <SteppedIllustration name="ServiceAddress" :frames="drawServiceAddress(getDeckLanguage())" />
</template>
