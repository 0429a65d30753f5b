<script setup lang="ts">
import type { TimedSlide } from '../shared/story-clock.ts'
import { computed } from 'vue'
import { getNightRange, getTimelinePosition } from '../shared/story-clock.ts'

/** A timeline of the story's day, dark at night, with a pod marking the current slide. */
const props = defineProps<{
  slides: readonly TimedSlide[]
  at: number
  time: string
  /** Whether a pod is missing at this time. */
  isMissing?: boolean
}>()

const length = 300
const place = computed(() => Math.round(getTimelinePosition(props.slides, props.at, props.time) * length))
const night = computed(() => getNightRange(props.slides)?.map(part => Math.round(part * length)))
</script>

<template>
  <svg class="day-bar" :viewBox="`0 0 ${length} 16`" :width="length" height="16" aria-hidden="true">
    <path class="day" :d="`M1.5 8H${length - 1.5}`" />
    <path v-if="night" class="dark" :d="`M${night[0]} 8H${night[1]}`" />
    <path
      class="now"
      :class="{ missing: isMissing }"
      :style="{ transform: `translateX(${place}px)` }"
      d="M0 1l6.1 3.5v7l-6.1 3.5l-6.1 -3.5v-7z"
    />
  </svg>
</template>

<style>
.day-bar {
  flex: none;
  overflow: visible;
  fill: none;
  stroke-width: 3;
  stroke-linecap: round;
}

.day-bar .day {
  stroke: var(--line);
}

.day-bar .dark {
  stroke: var(--ink-soft);
}

.day-bar .now {
  fill: var(--actor-kubelet);
  stroke: var(--paper);
  stroke-width: 2;
}

.day-bar .missing {
  fill: var(--failure);
}

@media (prefers-reduced-motion: no-preference) {
  .day-bar .now {
    transition: transform var(--motion) var(--ease);
  }
}
</style>
