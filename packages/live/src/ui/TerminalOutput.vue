<script setup lang="ts">
import type { OutputLine } from './protocol.ts'
import type { ScrollbackEntry } from './useShell.ts'

/** The last command and its output. */
defineProps<{
  /** Earlier commands, shown above it. */
  scrollback: readonly ScrollbackEntry[]
  command: string
  printed: readonly OutputLine[]
  queued: readonly string[]
  /** Shown until the first command. */
  greeting: string
}>()

/** Tables keep their columns aligned; other output may wrap. */
const isTable = (text: string) => /^[A-Z][A-Z\d() /%-]*(?:\n|$)/.test(text)
</script>

<template>
  <div role="log">
    <div v-for="(entry, index) of scrollback" :key="`earlier ${index}`" aria-live="off">
      <p class="command"><span>$ </span>{{ entry.command.split('\n')[0] }}</p>
      <pre
        v-for="({ text, isError }, line) of entry.printed"
        :key="line"
        :class="{ failed: isError, table: isTable(text) }"
        >{{ text }}</pre>
    </div>
    <p v-if="command" class="command"><span>$ </span>{{ command }}</p>
    <p v-else-if="greeting">
      {{ greeting }}
    </p>
    <pre v-for="({ text, isError }, line) of printed" :key="line" :class="{ failed: isError, table: isTable(text) }">{{
      text
    }}</pre>
    <p v-for="(line, index) of queued" :key="`queued ${index}`" class="command"><span>$ </span>{{ line }}</p>
  </div>
</template>

<style scoped>
p,
pre {
  margin: 0;
  font: inherit;
}

.command {
  color: #b9c2ce;
}

.failed {
  color: #ff9da1;
  white-space: pre-wrap;
}

.tall pre:not(.table) {
  white-space: pre-wrap;
  overflow-wrap: anywhere;
}
</style>
