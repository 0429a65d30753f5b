<script setup lang="ts">
import TextWithCode from './TextWithCode.vue'

/** Renders commands in backticks as buttons that insert them into the terminal, and names as code. */
defineProps<{ text: string }>()
const emit = defineEmits<{ put: [line: string] }>()

/** A single word is a name, unless it is a command that needs no arguments. */
const RE_COMMAND = /\s|^(?:k|kubectl|help|hint|next|clear|ls|pwd|env|date|events|version|api-\w+|cluster-info)$/
</script>

<template>
  <TextWithCode v-slot="{ code }" :text="text">
    <button v-if="RE_COMMAND.test(code)" type="button" class="line" @click="emit('put', code)">
      {{ code }}
    </button>
  </TextWithCode>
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
  text-align: start;
  cursor: pointer;
}

.line::before {
  margin-right: 8px;
  color: var(--ink-soft);
  content: '$';
}
</style>
