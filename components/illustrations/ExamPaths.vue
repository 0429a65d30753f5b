<script setup lang="ts">
import { getDeckLanguage } from '../../packages/client/src/slide/deck-language.ts'
import SteppedIllustration from '../../packages/scenes/src/illustration/SteppedIllustration.vue'
import { drawExamPaths } from '../../talk/components/illustrations/exam-paths.ts'

/** The KCNA, and the path from it to each role's exam. */
</script>

<template>
  <SteppedIllustration name="ExamPaths" :frames="drawExamPaths(getDeckLanguage())" />
</template>
