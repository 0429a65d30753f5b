<script setup lang="ts">
import type { NodeSilence } from '../time-since-heartbeat.ts'
import type { FormatMessage } from './i18n.ts'
import { computed } from 'vue'

/** A compact version of the scene's timer, since the control plane switches take its original place. */
const props = defineProps<{ silence: NodeSilence; t: FormatMessage }>()

const end = computed(() => Math.max(...props.silence.marks))
const toPercent = (seconds: number) => `${Math.min(100, (seconds / end.value) * 100)}%`

/** Formats as `40 s` or `5 min 50 s`. The units are the same in all languages. */
function formatDuration(seconds: number): string {
  const minutes = Math.floor(seconds / 60)
  const rest = seconds % 60
  return [minutes && `${minutes} min`, (rest || !minutes) && `${rest} s`].filter(Boolean).join(' ')
}
</script>

<template>
  <div class="silence" role="timer">
    {{ t(silence.isOver ? 'was-silent' : 'silent', { name: silence.node }) }}
    <strong>{{ formatDuration(silence.seconds) }}</strong>
    <span class="bar" aria-hidden="true"
      ><i :style="{ width: toPercent(silence.seconds) }" /><b
        v-for="mark of silence.marks"
        :key="mark"
        :style="{ left: toPercent(mark) }"
    /></span>
  </div>
</template>

<style scoped>
.silence {
  position: absolute;
  top: 220px;
  left: 0;
  display: grid;
  grid-template-columns: auto auto;
  column-gap: 8px;
  align-items: baseline;
  color: var(--ink-soft);
  font: 500 18px/19px var(--font-sans);
  white-space: nowrap;
}

strong {
  color: var(--ink);
  font-size: 20px;
  font-variant-numeric: tabular-nums;
  line-height: 21px;
}

.bar {
  position: relative;
  grid-column: 1 / -1;
  width: 116px;
  height: 4px;
  margin-top: 1px;
  border-radius: 3px;
  background: var(--line);
}

i {
  position: absolute;
  inset: 0 auto 0 0;
  border-radius: 3px;
  background: var(--ink);
}

b {
  position: absolute;
  top: -2px;
  width: 2px;
  height: 8px;
  margin-left: -2px;
  background: var(--ink);
}

/* In portrait, it gets its own line above the view. */
.tall .silence {
  position: static;
  display: flex;
  gap: 8px;
  align-items: baseline;
}

.tall .bar {
  flex: 1;
}
</style>
