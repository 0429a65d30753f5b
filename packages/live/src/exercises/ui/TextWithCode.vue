<script setup lang="ts">
import { computed } from 'vue'
import { splitInlineCode } from '#client/text'

/** Renders text in backticks as code. */
const props = defineProps<{ text: string }>()

const parts = computed(() => splitInlineCode(props.text))
</script>

<template>
  <template v-for="(part, index) of parts" :key="index">
    <slot v-if="index % 2" :code="part">
      <code>{{ part }}</code>
    </slot>
    <template v-else>{{ part }}</template>
  </template>
</template>

<style scoped>
code {
  padding: 0 0.25em;
  border-radius: 4px;
  background: var(--raised);
  font-family: var(--font-mono);
  font-size: 0.9em;
}
</style>
