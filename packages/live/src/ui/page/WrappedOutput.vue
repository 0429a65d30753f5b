<script setup lang="ts">
import type { OutputLine } from '../protocol.ts'
import { computed } from 'vue'
import { splitOutput } from './split-output.ts'

/** A command's output. A wide table scrolls sideways, and other lines wrap. */
const props = defineProps<{
  printed: readonly OutputLine[]
  /** The terminal's width in characters. */ columns: number
}>()

const blocks = computed(() => splitOutput(props.printed))
/** A wrapped line continues a little to the right of its own indentation. */
const getIndent = (line = '') => `${Math.min(line.length - line.trimStart().length + 2, props.columns / 3)}ch`
/** A table that scrolls needs a tab stop. */
const isWide = (lines: readonly string[]) => lines.some(line => line.length > props.columns)
</script>

<template>
  <template v-for="({ lines, isError, isTable }, index) of blocks" :key="index">
    <pre v-if="isTable" :tabindex="isWide(lines) ? 0 : undefined">{{ lines.join('\n') }}</pre>
    <p v-else :class="{ failed: isError }" :style="{ '--indent': getIndent(lines[0]) }">{{ lines[0] }}</p>
  </template>
</template>

<style scoped>
p {
  min-height: 1lh;
  margin: 0;
  padding-left: var(--indent);
  text-indent: calc(-1 * var(--indent));
  white-space: pre-wrap;
  overflow-wrap: anywhere;
}

/* It reaches the terminal's edge, where a cut-off column shows that there is more. */
pre {
  margin: 0 calc(-1 * var(--inset));
  padding: 0 var(--inset);
  overflow-x: auto;
  font: inherit;
  scrollbar-width: thin;
}

pre:focus-visible {
  outline: 2px solid #ffd27a;
  outline-offset: -2px;
}

.failed {
  color: #ff9da1;
}
</style>
