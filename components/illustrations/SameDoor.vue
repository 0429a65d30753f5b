<script setup lang="ts">
import { getDeckLanguage } from '../../packages/client/src/slide/deck-language.ts'
import SteppedIllustration from '../../packages/scenes/src/illustration/SteppedIllustration.vue'
import { drawSameDoor } from '../../talk/components/illustrations/same-door.ts'

/**
 * Pod IP addresses, then a Service's ClusterIP and NodePort.
 * @deprecated Use `ServiceAddress`.
 */
</script>

<template>
  <SteppedIllustration name="SameDoor" :frames="drawSameDoor(getDeckLanguage())" />
</template>
