<script setup lang="ts">
import type { FormatExerciseMessage } from './i18n.ts'
import type { PageExercise } from './page-exercise.ts'
import type { Link } from './useExerciseLinks.ts'
import { openResults } from '#client/site'
import TextWithCode from './TextWithCode.vue'
import TextWithCommands from './TextWithCommands.vue'

/** Explains a solved exercise, and leads on. */
defineProps<{
  task: PageExercise
  next: Link
  lesson?: Link | undefined
  hasResults: boolean
  t: FormatExerciseMessage
}>()
const emit = defineEmits<{ again: []; put: [text: string] }>()
</script>

<template>
  <div class="exercise-explanation">
    <p class="notice"><TextWithCode :text="task.notice" /></p>
    <p><TextWithCommands :text="task.why" @put="line => emit('put', line)" /></p>
    <div class="actions">
      <a class="page-button primary" :href="next.url">{{ next.label }}</a>
      <a v-if="lesson" class="page-button" :href="lesson.url">{{ t('to-lesson') }}</a>
      <button type="button" class="page-button" @click="emit('again')">{{ t('again') }}</button>
      <button v-if="hasResults" type="button" class="text-link" @click="openResults()">{{ t('results') }}</button>
    </div>
  </div>
</template>

<style scoped>
.exercise-explanation {
  --button-height: 40px;

  margin: 10px 0 4px;
  padding: 12px 14px;
  border-radius: var(--radius);
  background: var(--raised);
}

p {
  margin: 0;
}

.notice {
  font-weight: 660;
}

.actions {
  display: flex;
  flex-wrap: wrap;
  gap: 8px 10px;
  align-items: center;
  margin-top: 10px;
}

.text-link {
  min-height: 32px;
  margin-left: auto;
  font-size: 15px;
}
</style>
