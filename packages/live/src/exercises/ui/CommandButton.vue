<script setup lang="ts">
/** A command that a click inserts into the terminal. */
defineProps<{ command: string }>()
</script>

<template>
  <button type="button" class="line">{{ command }}</button>
</template>

<style scoped>
.line {
  min-height: 36px;
  margin-block: 2px;
  padding: 3px 8px;
  border: 0;
  border-radius: 4px;
  background: var(--actor-kubectl-soft);
  color: var(--ink);
  font: 500 15.5px/22px var(--font-mono);
  font-variant-ligatures: none;
  text-align: start;
  cursor: pointer;
}

.line::before {
  margin-right: 8px;
  color: var(--ink-soft);
  content: '$';
}

.workspace .line {
  min-height: 28px;
  border: 1px solid var(--line-strong);
  background: var(--paper);
  font-size: 13.5px;
  line-height: 20px;
  overflow-wrap: anywhere;
}

.workspace.phone .line {
  min-height: 44px;
}
</style>
