<script setup lang="ts">
import type { OutputLine } from '../protocol.ts'
import { computed } from 'vue'
import { splitOutput } from './split-output.ts'

/** A command's output. Nothing scrolls sideways. */
const props = defineProps<{
  printed: readonly OutputLine[]
  /** The terminal's width in characters. */ columns: number
}>()

const rows = computed(() => splitOutput(props.printed))
/** A wrapped line continues a little to the right of its own indentation. */
const getIndent = (line = '') => `${Math.min(line.length - line.trimStart().length + 2, props.columns / 3)}ch`
</script>

<template>
  <p
    v-for="({ cells, isError, tableWidth }, index) of rows"
    :key="index"
    :class="{ failed: isError, wraps: tableWidth > columns }"
    :style="{ '--indent': getIndent(cells[0]) }"
  >
    <template v-if="tableWidth > columns">
      <span v-for="(cell, column) of cells" :key="column">{{ cell }}</span>
    </template>
    <template v-else>{{ cells.join('') }}</template>
  </p>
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

/* A cell keeps its padding, so all rows break between the same columns. One that is too long wraps on its own lines. */
span {
  display: inline-block;
  max-width: 100%;
  text-indent: 0;
  vertical-align: top;
}

.wraps + .wraps {
  margin-top: 5px;
}

.failed {
  color: #ff9da1;
}
</style>
