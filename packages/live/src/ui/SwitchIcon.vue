<script setup lang="ts">
import type { ComponentSwitch } from '../switches.ts'

/** A stop or play icon, or a question mark. */
defineProps<{ state: ComponentSwitch['state'] }>()
</script>

<template>
  <svg class="switch-sign" :class="state" viewBox="0 0 16 16" aria-hidden="true">
    <path v-if="state === 'unknown'" class="question" d="M5.5 5.8a2.5 2.5 0 1 1 3.7 2.2Q8 8.6 8 9.6M8 12.6v.1" />
    <path v-else :d="state === 'off' ? 'M5 3.5 12.5 8 5 12.5z' : 'M4.5 4.5h7v7h-7z'" />
  </svg>
</template>

<style scoped>
.switch-sign {
  flex: none;
  width: 18px;
  height: 18px;
  border: 1.5px solid var(--line-strong);
  border-radius: 4px;
  background: var(--paper);
  fill: var(--ink);
}

.question {
  fill: none;
  stroke: var(--ink);
  stroke-width: 1.8;
  stroke-linecap: round;
}

.off {
  border-color: var(--failure);
  background: var(--failure);
  fill: var(--failure-ink);
}
</style>
