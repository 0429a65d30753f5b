<script setup lang="ts">
import type { PlayerLabels } from './player-labels.ts'
import { formatPosition } from './player-labels.ts'

const props = defineProps<{
  step: number
  count: number
  playing: boolean
  speed: number
  words: PlayerLabels
  runs?: boolean
}>()
const emit = defineEmits<{ go: [step: number]; play: []; speed: []; take: [] }>()

/** A focused button keeps arrow keys from reaching the page, so handle them here in the same way. */
const keys: Record<string, () => number> = {
  ArrowRight: () => props.step + 1,
  ArrowLeft: () => props.step - 1,
  Home: () => 0,
  End: () => props.count - 1,
}

function handleKeydown(event: KeyboardEvent) {
  const target = keys[event.key]
  if (!target || (event.target as HTMLElement).tagName === 'INPUT' || event.altKey || event.ctrlKey || event.metaKey)
    return
  event.preventDefault()
  event.stopPropagation()
  emit('go', target())
}
</script>

<template>
  <div
    class="view-controls"
    role="group"
    :aria-label="words.label"
    @keydown="handleKeydown"
    @pointerdown.stop
    @touchstart.stop
    @click.stop
  >
    <button
      type="button"
      :aria-label="words.previous"
      :title="words.previous"
      :aria-disabled="step === 0"
      @click="emit('go', step - 1)"
    >
      <svg viewBox="0 0 16 16" aria-hidden="true"><path d="M12 3 6 8l6 5zM3 3h2v10H3z" /></svg>
    </button>
    <button
      type="button"
      :aria-label="playing ? words.pause : words.play"
      :title="playing ? words.pause : words.play"
      @click="emit('play')"
    >
      <svg viewBox="0 0 16 16" aria-hidden="true">
        <path :d="playing ? 'M4 3h3v10H4zM9 3h3v10H9z' : 'M4 2.5 13 8l-9 5.5z'" />
      </svg>
    </button>
    <button
      type="button"
      :aria-label="words.next"
      :title="words.next"
      :aria-disabled="step === count - 1"
      @click="emit('go', step + 1)"
    >
      <svg viewBox="0 0 16 16" aria-hidden="true"><path d="M4 3l6 5-6 5zM11 3h2v10h-2z" /></svg>
    </button>
    <input
      type="range"
      min="0"
      :max="count - 1"
      step="1"
      :value="step"
      :aria-label="words.scrub"
      :aria-valuetext="formatPosition(words, step, count)"
      @input="emit('go', Number(($event.target as HTMLInputElement).value))"
    />
    <span class="position">{{ step + 1 }} / {{ count }}</span>
    <button
      type="button"
      class="speed"
      :aria-label="`${words.speed} ${speed}×`"
      :title="words.speed"
      @click="emit('speed')"
    >
      {{ speed }}×
    </button>
    <button v-if="runs" type="button" class="take" :title="words.take" @click="emit('take')">
      {{ words.live }}
    </button>
  </div>
</template>

<style scoped>
.view-controls {
  display: flex;
  gap: 2px;
  align-items: center;
  color: var(--ink-soft);
  font-size: 14px;
  font-variant-numeric: tabular-nums;
}

button {
  display: grid;
  place-items: center;
  width: 26px;
  height: 26px;
  padding: 0;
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

button[aria-disabled='true'] {
  visibility: visible;
  cursor: default;
  opacity: 0.4;
}

:is(button, input):focus-visible {
  outline: 2.5px solid var(--ink);
  outline-offset: 1px;
}

svg {
  width: 16px;
  height: 16px;
  fill: currentColor;
}

input {
  width: 48px;
  height: 24px;
  margin: 0 2px;
  accent-color: var(--line-strong);
  cursor: pointer;
}

.speed {
  width: 30px;
}

.take {
  width: auto;
  padding: 0 6px;
  border: var(--line-weight) solid var(--line-strong);
  color: var(--ink);
  font-weight: 600;
}

/* Too small for touch screens, which have their own toolbar. */
@media (hover: none) and (pointer: coarse) {
  .view-controls {
    display: none;
  }
}
</style>
