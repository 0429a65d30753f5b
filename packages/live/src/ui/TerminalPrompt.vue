<script setup lang="ts">
import { useTemplateRef } from 'vue'

/** The terminal's input field. */
defineProps<{ rows: number; label: string; placeholder: string }>()
const emit = defineEmits<{ keydown: [event: KeyboardEvent] }>()
const text = defineModel<string>({ required: true })
const input = useTemplateRef('input')
defineExpose({ input })
</script>

<template>
  <label>
    <span aria-hidden="true">$</span>
    <textarea
      ref="input"
      v-model="text"
      :rows="rows"
      :aria-label="label"
      :placeholder="placeholder"
      spellcheck="false"
      autocapitalize="off"
      autocomplete="off"
      autocorrect="off"
      enterkeyhint="go"
      @keydown="emit('keydown', $event)"
    />
  </label>
</template>

<style scoped>
label {
  display: flex;
  flex: none;
  gap: 8px;
}

.command-line textarea:is(*, :focus-visible) {
  flex: 1;
  min-width: 0;
  padding: 0;
  overflow: auto;
  resize: none;
  scrollbar-width: none;
  white-space: pre;
  border: 0;
  outline: 0;
  background: none;
  color: inherit;
  font: inherit;
  caret-color: #ffd27a;
}

textarea::placeholder {
  color: #a9b3c0;
}

.command-line.file textarea:is(*, :focus-visible) {
  font-size: 14px;
  line-height: 18px;
}

.tall .command-line label {
  min-height: 44px;
  align-items: center;
}

.tall .command-line.file label {
  align-items: start;
}
</style>
