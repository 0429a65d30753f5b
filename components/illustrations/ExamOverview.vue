<script setup lang="ts">
import { getDeckLanguage } from '../../packages/client/src/slide/deck-language.ts'
import SteppedIllustration from '../../packages/scenes/src/illustration/SteppedIllustration.vue'
import { drawExamOverview } from '../../talk/components/illustrations/exam-overview.ts'

/**
 * The five Kubernetes certifications, and what the CKA covers.
 * @deprecated Use `ExamPaths`.
 */
</script>

<template>
  <SteppedIllustration name="ExamOverview" :frames="drawExamOverview(getDeckLanguage())" />
</template>
