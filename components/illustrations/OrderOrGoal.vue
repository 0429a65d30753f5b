<script setup lang="ts">
import { getDeckLanguage } from '../../packages/client/src/slide/deck-language.ts'
import SteppedIllustration from '../../packages/scenes/src/illustration/SteppedIllustration.vue'
import { drawOrderOrGoal } from '../../talk/components/illustrations/order-or-goal.ts'

/** Imperative versus declarative: a command runs once, while desired state persists. */
</script>

<template>
  <SteppedIllustration name="OrderOrGoal" :frames="drawOrderOrGoal(getDeckLanguage())" />
</template>
