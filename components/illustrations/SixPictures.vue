<script setup lang="ts">
import { getDeckLanguage } from '../../packages/client/src/slide/deck-language.ts'
import SteppedIllustration from '../../packages/scenes/src/illustration/SteppedIllustration.vue'
import { drawSixPictures } from '../../talk/components/illustrations/six-pictures.ts'

/** Six thumbnails that review the talk. A click adds their captions. */
</script>

<template>
  <SteppedIllustration name="SixPictures" :frames="drawSixPictures(getDeckLanguage())" />
</template>
