<script setup lang="ts">
import { getDeckLanguage } from '../../packages/client/src/slide/deck-language.ts'
import SteppedIllustration from '../../packages/scenes/src/illustration/SteppedIllustration.vue'
import { drawControlLoop } from '../../talk/components/illustrations/control-loop.ts'

/** Illustrates a control loop: observe, diff, create what is missing, repeat. */
const { there, writes } = defineProps<{
  /** Labels of the existing pods. */
  there?: string[]
  /** Labels of the pods to create. */
  writes?: string[]
}>()
</script>

<template>
  <SteppedIllustration name="ControlLoop" :frames="drawControlLoop(getDeckLanguage(), { there, writes })" />
</template>
