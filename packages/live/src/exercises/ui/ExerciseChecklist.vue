<script setup lang="ts">
import type { Grade } from '../types.ts'
import type { FormatExerciseMessage } from './i18n.ts'
import type { PageExercise } from './page-exercise.ts'
import { computed } from 'vue'
import TextWithCode from './TextWithCode.vue'

/** The parts of the goal, ticked as the cluster meets them. It isn't a `<ul>`, to which a slide would add markers. */
const props = defineProps<{
  task: PageExercise
  grade?: Grade
  /** Numbers the conditions that have no label, because they could give the answer away. */
  hidesConditions?: boolean
  t: FormatExerciseMessage
}>()

const items = computed(() => {
  const { task, grade, hidesConditions, t } = props
  const checks = task.solved.map((condition, index) => ({
    label: task.checklist?.[index] ?? (hidesConditions ? t('nth-condition', { nth: index + 1 }) : `\`${condition}\``),
    isMet: grade?.checks[index] ?? false,
  }))
  // Listed only once it is all that is missing, because it could give the answer away.
  return grade?.obstacle ? [...checks, { label: t(grade.obstacle), isMet: false }] : checks
})

const waitingText = computed(() => {
  const unmet = items.value.find(({ isMet }) => !isMet)
  return unmet ? props.t('waiting-for', { goal: unmet.label }) : props.t('waiting-to-settle')
})
</script>

<template>
  <div role="list" class="exercise-checklist" :aria-label="t('checklist')" aria-live="polite">
    <div
      v-for="({ label, isMet }, index) of items"
      :key="index"
      role="listitem"
      :class="{ met: isMet }"
      aria-atomic="true"
    >
      <svg viewBox="0 0 18 18" role="img" :aria-label="t(isMet ? 'met' : 'unmet')">
        <rect x="1" y="1" width="16" height="16" rx="3" />
        <path v-if="isMet" d="M5 9.5l2.8 2.8L13 6.5" />
      </svg>
      <span><TextWithCode :text="label" /></span>
    </div>
    <div v-if="grade?.isWaiting" role="listitem" class="waiting" aria-atomic="true">
      <span><TextWithCode :text="waitingText" /></span>
    </div>
  </div>
</template>

<style scoped>
.exercise-checklist {
  display: flex;
  flex-wrap: wrap;
  gap: 2px 20px;
  font: 400 16px/22px var(--font-sans);
}

.exercise-checklist > div {
  display: flex;
  gap: 7px;
  overflow-wrap: anywhere;
}

.waiting {
  flex-basis: 100%;
  font-weight: 600;
}

svg {
  flex: none;
  width: 18px;
  height: 22px;
  fill: none;
  stroke: var(--line-strong);
  stroke-width: 1.5;
}

.met rect {
  fill: var(--ink);
  stroke: var(--ink);
}

path {
  stroke: var(--paper);
  stroke-width: 2;
  stroke-linecap: round;
  stroke-linejoin: round;
}
</style>
