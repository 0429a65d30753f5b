<script setup lang="ts">
import { getDeckLanguage } from '../../packages/client/src/slide/deck-language.ts'
import { loadNodeFeedback } from '../../packages/components/src/scheduler/controls/load-node-feedback.ts'
import SteppedIllustration from '../../packages/scenes/src/illustration/SteppedIllustration.vue'
import { drawNodeJars } from '../../talk/components/illustrations/node-jars.ts'

/** Draws nodes as jars, filled to the level of their CPU requests. */
const {
  tells = 'question',
  asks,
  view,
} = defineProps<{
  /** The sequence to show: the opening question, filtering and scoring, no capacity left, or rescheduling at night. */
  tells?: 'question' | 'choice' | 'no-room' | 'night'
  /** What a viewer answers by choosing a node: which one wins (the default), or which ones the filters rule out. */
  asks?: 'winner' | 'filter'
  /** Adds a step to the question, with each node's verdict. */
  view?: 'verdicts'
}>()

const language = getDeckLanguage()
</script>

<template>
  <SteppedIllustration
    :name="`NodeJars/${view ?? tells}`"
    :frames="drawNodeJars(language, false, { tells, view })"
    :load-feedback="() => loadNodeFeedback(language, asks)"
  />
</template>
