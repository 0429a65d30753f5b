<script setup lang="ts">
import CommandButton from './CommandButton.vue'
import TextWithCode from './TextWithCode.vue'

/** Renders commands in backticks as buttons that insert them into the terminal, and names as code. */
defineProps<{ text: string }>()
const emit = defineEmits<{ put: [line: string] }>()

/** A single word is a name, unless it is a command that needs no arguments. */
const RE_COMMAND = /\s|^(?:k|kubectl|help|hint|next|clear|ls|pwd|env|date|events|version|api-\w+|cluster-info)$/
</script>

<template>
  <TextWithCode v-slot="{ code }" :text="text">
    <CommandButton v-if="RE_COMMAND.test(code)" :command="code" @click="emit('put', code)" />
  </TextWithCode>
</template>
