<script setup lang="ts">
import { getDeckLanguage } from '../../packages/client/src/slide/deck-language.ts'
import SteppedIllustration from '../../packages/scenes/src/illustration/SteppedIllustration.vue'
import { drawControlPlaneOutage } from '../../talk/components/illustrations/control-plane-outage.ts'

/** What visitors notice while the control plane is down. */
</script>

<template>
  <SteppedIllustration name="ControlPlaneOutage" :frames="drawControlPlaneOutage(getDeckLanguage())" />
</template>
