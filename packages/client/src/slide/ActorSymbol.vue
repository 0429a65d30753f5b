<script setup lang="ts">
import type { SymbolName } from '#diagrams/symbols'
import { computed } from 'vue'
import { getSymbolColour, symbols } from '#diagrams/symbols'

const props = withDefaults(
  defineProps<{
    name: SymbolName
    /** Use `svg` in HTML, and `g` inside another SVG at `x`, `y`. */
    as?: 'svg' | 'g'
    /** Side in px, or in the units of the SVG around it. */
    size?: number
    x?: number
    y?: number
    /** Use the current text colour instead of the actor's. */
    plain?: boolean
  }>(),
  { as: 'svg', size: 24, x: 0, y: 0, plain: false },
)

const shape = computed(() => symbols[props.name])
const colour = computed(() => (props.plain ? 'currentColor' : getSymbolColour(props.name)))
const place = computed(() =>
  props.as === 'svg'
    ? { viewBox: '0 0 24 24', width: props.size, height: props.size }
    : { transform: `translate(${props.x} ${props.y}) scale(${props.size / 24})` },
)
</script>

<template>
  <component :is="as" v-bind="place" class="actor-symbol" aria-hidden="true" fill="none" :style="{ color: colour }">
    <path
      v-for="d in shape.strokes"
      :key="d"
      :d="d"
      fill="none"
      stroke="currentColor"
      stroke-width="2"
      stroke-linecap="round"
      stroke-linejoin="round"
    />
    <path v-for="d in shape.solids" :key="d" :d="d" fill="currentColor" />
  </component>
</template>

<style>
svg.actor-symbol {
  display: inline-block;
  flex: none;
  vertical-align: -0.18em;
}
</style>
