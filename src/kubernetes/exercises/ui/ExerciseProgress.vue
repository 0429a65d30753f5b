<script setup lang="ts">
import type { FormatExerciseMessage } from './i18n.ts'

/** A progress bar, a link to the exercise list and the restart button. */
defineProps<{ done: readonly boolean[]; nth: number; isSolved: boolean; t: FormatExerciseMessage }>()
const emit = defineEmits<{ restart: [] }>()
</script>

<template>
  <p class="task-place">
    <span class="bar" aria-hidden="true"
      ><i v-for="(isDone, at) of done" :key="at" :class="{ done: isDone, now: at === nth && !isSolved }"
    /></span>
    <button type="button" class="text-button" @click="emit('restart')">{{ t('restart') }}</button>
    <a href="#tasks" :title="t('all')">{{ t('place', { nth: nth + 1, count: done.length }) }}</a>
  </p>
</template>

<style scoped>
.task-place {
  display: flex;
  gap: 12px;
  align-items: center;
  justify-content: flex-end;
  margin: 0;
  color: var(--ink-soft);
  font-size: 16px;
  line-height: 22px;
  white-space: nowrap;
}

.bar {
  display: flex;
  min-width: 0;
  gap: 4px;
}

.tall .bar {
  margin-right: auto;
}

i {
  flex: 0 1 12px;
  width: 12px;
  height: 4px;
  background: var(--line);
}

.done {
  background: var(--ink);
}

.now {
  background: var(--ink);
  box-shadow:
    0 0 0 2px var(--paper),
    0 0 0 3.5px var(--ink);
}
</style>
