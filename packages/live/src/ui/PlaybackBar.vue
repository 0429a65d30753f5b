<script setup lang="ts">
import type { Pace } from '../playback-driver.ts'
import type { FormatMessage } from './i18n.ts'
import type { LiveView } from './protocol.ts'
import { computed } from 'vue'
import { hasClusterPage } from './cluster-page-url.ts'
import TimelineSlider from './TimelineSlider.vue'

/** The bar below a running cluster: speed controls, timeline, and the share and back buttons. */
const props = defineProps<{ view: LiveView; t: FormatMessage; isAlone?: boolean }>()
const emit = defineEmits<{ go: [time: number]; pace: [pace: Pace]; leap: []; share: []; back: [] }>()

const canShare = hasClusterPage()
const backLabel = computed(() => props.t(props.view.moment.history.beginning.startsWith('task/') ? 'to-slide' : 'back'))
</script>

<template>
  <div class="time-line">
    <button
      type="button"
      class="pace"
      :class="{ paused: view.pace === 0 }"
      :aria-label="t(view.pace ? 'pause' : 'resume')"
      :title="t(view.pace ? 'pause' : 'resume')"
      @click="emit('pace', view.pace ? 0 : 1)"
    >
      <svg viewBox="0 0 16 16" aria-hidden="true">
        <path :d="view.pace ? 'M4 3h3v10H4zM9 3h3v10H9z' : 'M4 2.5 13 8l-9 5.5z'" />
      </svg>
    </button>
    <button
      v-if="!view.isReal"
      type="button"
      class="pace fast"
      :aria-label="`10×: ${t('fast')}`"
      :title="t('fast')"
      :aria-pressed="view.pace === 10"
      @click="emit('pace', view.pace === 10 ? 1 : 10)"
    >
      <i aria-hidden="true" />10×
    </button>
    <button
      v-if="!view.isReal"
      type="button"
      class="pace"
      :aria-label="t('skip')"
      :title="t('skip')"
      @click="emit('leap')"
    >
      <svg viewBox="0 0 16 16" aria-hidden="true"><path d="M3 2.5 10.500 8 3 13.500zM11 3h2.500v10H11z" /></svg>
    </button>
    <TimelineSlider :view="view" :t="t" @go="time => emit('go', time)" />
    <button v-if="canShare && !view.isReal" type="button" :title="t('share')" @click="emit('share')">
      {{ t('link') }}
    </button>
    <button v-if="!isAlone" type="button" class="back" :aria-label="backLabel" @click="emit('back')">
      <svg viewBox="0 0 16 16" aria-hidden="true"><path d="M7 1.5 8.4 2.9 4.3 7H15v2H4.3l4.1 4.1L7 14.5 0.5 8z" /></svg>
      <span>{{ backLabel }}</span>
    </button>
  </div>
</template>

<style scoped>
.time-line {
  position: absolute;
  right: 0;
  bottom: -10px;
  left: 0;
  display: flex;
  gap: 6px;
  align-items: center;
  height: 26px;
  color: var(--ink-soft);
  font: 500 14px/24px var(--font-sans);
  white-space: nowrap;
}

button {
  padding: 0 6px;
  border: 0;
  border-radius: var(--radius);
  background: none;
  color: inherit;
  font: inherit;
  cursor: pointer;
}

button:hover {
  background: var(--raised);
  color: var(--ink);
}

button:focus-visible {
  outline: 2.5px solid var(--ink);
}

.pace {
  display: grid;
  place-items: center;
  min-width: 28px;
  height: 24px;
}

button.paused {
  background: var(--ink);
  color: var(--paper);
}

/* A toggle switch; the knob's position shows the state. */
.fast {
  display: flex;
  gap: 5px;
  color: var(--ink);
}

.fast i {
  position: relative;
  box-sizing: border-box;
  width: 24px;
  height: 14px;
  border: 1.5px solid var(--ink-soft);
  border-radius: 7px;
}

.fast i::before {
  position: absolute;
  top: 1.5px;
  left: 1.5px;
  width: 8px;
  height: 8px;
  border-radius: 50%;
  background: var(--ink-soft);
  content: '';
}

.fast[aria-pressed='true'] i {
  border-color: var(--ink);
  background: var(--ink);
}

.fast[aria-pressed='true'] i::before {
  left: 11.5px;
  background: var(--paper);
}

svg {
  width: 15px;
  height: 15px;
  fill: currentColor;
}

.back svg {
  display: none;
}

/* In portrait, it stays visible below the terminal. */
.tall .time-line {
  position: sticky;
  z-index: 2;
  bottom: 0;
  order: 2;
  height: 44px;
  background: var(--paper);
}

.tall .time-line button {
  min-width: 44px;
  height: 44px;
}

.tall .time-line .fast {
  gap: 4px;
  padding: 0 2px;
}

/* An arrow replaces the label, which would leave no room for the timeline. */
.tall .back svg {
  display: block;
  margin: auto;
}

.tall .back span {
  display: none;
}
</style>
