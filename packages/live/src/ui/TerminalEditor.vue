<script setup lang="ts">
import type { createCodeEditor } from './code-editor.ts'
import type { FormatMessage } from './i18n.ts'
import type { EditorFile } from './protocol.ts'
import { onMounted, onUnmounted, ref, useTemplateRef, watch } from 'vue'

/** The editor for `vi FILE` and `kubectl edit`. It has no modes, but Esc followed by `:wq` or `:q!` works as in vi. */
const props = defineProps<{
  file: EditorFile
  /** Mirrors an editor that is open in another window. */
  isReadOnly: boolean
  t: FormatMessage
}>()
const emit = defineEmits<{ change: [text: string]; close: [isSaved: boolean] }>()

const container = useTemplateRef('container')
const commandInput = useTemplateRef('commandInput')
const command = ref('')
const hasFailed = ref(false)
const initialText = props.file.text
let editor: ReturnType<typeof createCodeEditor> | undefined

function runCommand() {
  const typed = command.value.trim()
  command.value = ''
  if (/^:(?:wq|x)!?$/.test(typed)) emit('close', true)
  else if (typed === ':q!' || (typed === ':q' && props.file.text === initialText)) emit('close', false)
  else if (!typed) editor?.focus()
}

/** vi's keys for insert mode return to the text. */
function onCommandKey(event: KeyboardEvent) {
  if (command.value || !/^[ia]$/.test(event.key)) return
  event.preventDefault()
  editor?.focus()
}

onMounted(async () => {
  const module = await import('./code-editor.ts').catch(() => undefined)
  hasFailed.value = !module
  if (!module || !container.value) return
  editor = module.createCodeEditor({
    parent: container.value,
    text: props.file.text,
    label: props.t('edit', { name: props.file.name }),
    isReadOnly: props.isReadOnly,
    onChange: text => emit('change', text),
    onSave: () => emit('close', true),
    onEscape: () => commandInput.value?.focus(),
  })
  if (!props.isReadOnly) editor.focus()
})
watch(
  () => props.file.text,
  text => props.isReadOnly && editor?.setText(text),
)
onUnmounted(() => editor?.destroy())
</script>

<template>
  <section class="terminal-editor" @click.stop @keydown.stop>
    <div class="title-bar">
      <strong>{{ file.name }}</strong>
      <button v-if="!isReadOnly" type="button" class="save" @click="emit('close', true)">{{ t('save') }}</button>
      <button type="button" @click="emit('close', false)">{{ t(isReadOnly ? 'close' : 'editor-discard') }}</button>
    </div>
    <p v-if="hasFailed" role="alert">{{ t('editor-failed') }}</p>
    <div ref="container" class="text" />
    <input
      v-if="!isReadOnly"
      ref="commandInput"
      v-model="command"
      :aria-label="t('editor-command')"
      :placeholder="t('editor-keys')"
      spellcheck="false"
      autocapitalize="off"
      autocomplete="off"
      @keydown="onCommandKey"
      @keydown.enter.prevent="runCommand"
    />
  </section>
</template>

<style scoped>
.terminal-editor {
  display: flex;
  flex: 1;
  flex-direction: column;
  gap: 4px;
  min-height: 0;
  padding: 4px 0;
  text-align: left;
}

.title-bar {
  display: flex;
  align-items: center;
  gap: 8px;
}

strong {
  flex: 1;
  overflow: hidden;
  color: inherit;
  text-overflow: ellipsis;
  white-space: nowrap;
}

.text {
  flex: 1;
  min-height: 0;
}

button {
  min-height: 24px;
  padding: 1px 10px;
  border: 1px solid #a9b3c0;
  border-radius: 4px;
  background: none;
  color: inherit;
  font: inherit;
  cursor: pointer;
}

.save {
  background: #f4f3ef;
  color: var(--shell);
}

button:focus-visible,
.terminal-editor input:focus-visible {
  outline: 2px solid #ffd27a;
}

input {
  min-height: 24px;
  border: 0;
  background: none;
  color: inherit;
  font: inherit;
}

input::placeholder {
  color: #a9b3c0;
}

.tall button {
  min-height: 44px;
}
</style>
