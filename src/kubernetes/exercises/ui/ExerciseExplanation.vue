<script setup lang="ts">
import type { FormatExerciseMessage } from './i18n.ts'
import type { PageExercise } from './page-exercise.ts'
import TextWithCode from './TextWithCode.vue'

/** In portrait, explains a solved exercise in place of the terminal. */
defineProps<{ task: PageExercise; hasNext: boolean; t: FormatExerciseMessage }>()
const emit = defineEmits<{ again: []; next: []; close: [] }>()
</script>

<template>
  <footer class="task-seen">
    <button type="button" class="close" :aria-label="t('close')" :title="t('close')" @click="emit('close')">
      <svg viewBox="0 0 16 16" aria-hidden="true"><path d="M3 3l10 10M13 3L3 13" /></svg>
    </button>
    <p class="notice">
      <TextWithCode :text="task.notice" />
    </p>
    <p><TextWithCode :text="task.why" /></p>
    <div class="acts">
      <button type="button" @click="emit('again')">
        {{ t('again') }}
      </button>
      <button type="button" class="first" @click="emit('next')">
        {{ t(hasNext ? 'next' : 'all') }}
      </button>
    </div>
  </footer>
</template>

<style scoped>
.task-seen {
  position: sticky;
  z-index: 3;
  bottom: 0;
  margin: 0 -12px;
  padding: 12px 14px 14px;
  border-top: 1.5px solid var(--ink);
  background: var(--paper);
  font-size: 17px;
  line-height: 24px;
}

p {
  margin: 0;
  color: var(--ink-soft);
}

.notice {
  padding-right: 36px;
  color: var(--ink);
  font-weight: 600;
}

.acts {
  display: flex;
  gap: 10px;
  margin-top: 12px;
}

.acts > * {
  flex: 1;
}

.close {
  position: absolute;
  top: 0;
  right: 0;
  width: 44px;
  padding: 0;
  border: 0;
  background: none;
}

svg {
  width: 16px;
  height: 16px;
  stroke: currentColor;
  stroke-width: 1.8;
}
</style>
