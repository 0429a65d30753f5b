<script setup lang="ts">
import { getDeckLanguage } from '../../packages/client/src/slide/deck-language.ts'
import SteppedIllustration from '../../packages/scenes/src/illustration/SteppedIllustration.vue'
import { drawFourWords } from '../../talk/components/illustrations/four-words.ts'

/** Container, pod, node, cluster: each click wraps one in the next. */
</script>

<template>
  <SteppedIllustration name="FourWords" :frames="drawFourWords(getDeckLanguage())" />
</template>
