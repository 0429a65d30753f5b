<script setup lang="ts">
import type { ClusterClient } from '../cluster-client.ts'
import type { FormatMessage } from '../i18n.ts'
import { useElementSize } from '@vueuse/core'
import { computed, nextTick, useTemplateRef, watch } from 'vue'
import CompletionBar from '../CompletionBar.vue'
import TerminalEditor from '../TerminalEditor.vue'
import TerminalPrompt from '../TerminalPrompt.vue'
import { usePromptFocus } from '../usePromptFocus.ts'
import { useShell } from '../useShell.ts'
import { useTerminalEditor } from '../useTerminalEditor.ts'
import WrappedOutput from './WrappedOutput.vue'

/** A full-height terminal that keeps its scrollback. */
const props = defineProps<{
  cluster: ClusterClient
  t: FormatMessage
  /** Shows only the prompt, and the last output if it is a single line. */
  isCollapsed: boolean
  hasCompletionBar: boolean
  /** Focusing the prompt opens a keyboard, so only a tap on the terminal does it. */
  isTouch: boolean
}>()
const emit = defineEmits<{ command: []; /** It has something to show that needs the full height. */ expand: [] }>()

const { printed, view, editor, hasFailed } = props.cluster
const { typed, command, scrollback, commandCount, queued, completions, isRunning, onKey, enter, interrupt } = useShell(
  props.cluster,
)

const prompt = useTemplateRef<{ input: HTMLTextAreaElement | null }>('prompt')
const input = computed(() => prompt.value?.input)
const focus = usePromptFocus(input, { onKey, autofocus: !props.isTouch })
const { openFile, closeEditor } = useTerminalEditor(props.cluster, () => props.isTouch || focus())

const log = useTemplateRef('log')
const { width } = useElementSize(log)
/** A character of JetBrains Mono is 0.6 em wide. */
const columns = computed(() =>
  log.value && width.value
    ? Math.floor(width.value / (Number.parseFloat(getComputedStyle(log.value).fontSize) * 0.6))
    : 80,
)
const entries = computed(() => [
  ...scrollback.value,
  ...(command.value ? [{ command: command.value, printed: printed.value }] : []),
])
/** Hides the manifest that follows a command. */
const getFirstLine = (text: string) => text.split('\n')[0]

const isLong = computed(
  () => printed.value.length > 1 || printed.value.some(({ text, isError }) => isError || text.includes('\n')),
)
const isMultiline = computed(() => typed.value.includes('\n'))
watch(printed, () => isLong.value && emit('expand'))
watch([() => openFile.value !== undefined, isMultiline], needsRoom => needsRoom.includes(true) && emit('expand'))
watch(commandCount, () => emit('command'), { flush: 'sync' })
// The log is reversed, so its end is at 0.
watch(commandCount, () => log.value?.scrollTo({ top: 0 }), { flush: 'post' })

const isRewound = computed(() => view.value !== undefined && view.value.done < view.value.moment.history.actions.length)
const status = computed(() => {
  if (!view.value) return hasFailed.value ? '' : props.t('starting')
  if (typed.value.endsWith('\n')) return props.t('manifest')
  return completions.value.join('  ') || (isRewound.value ? props.t('discards-history') : '')
})
/** A long command wraps too. The prompt's font may be larger than the log's. */
const { width: promptWidth } = useElementSize(input)
watch(
  [typed, promptWidth, () => props.isCollapsed],
  () => {
    if (!input.value) return
    const { style } = input.value
    style.height = 'auto'
    if (typed.value) style.height = `${input.value.scrollHeight}px`
  },
  { flush: 'post' },
)

/** Inserts a command or file without running it. */
async function put(text: string) {
  typed.value = text
  await nextTick()
  input.value?.scrollTo({ top: 0 })
  if (!props.isTouch) focus()
}

/** Focusing would discard a selection in the log. */
function onClick() {
  if (getSelection()?.isCollapsed !== false) focus()
}
defineExpose({ focus, put, blur: () => input.value?.blur() })
</script>

<template>
  <section class="command-line" :class="{ collapsed: isCollapsed }" :aria-label="t('terminal')" @click="onClick">
    <TerminalEditor
      v-if="openFile && !isCollapsed"
      class="editor"
      :file="openFile"
      :is-read-only="false"
      :t="t"
      @change="text => (editor &&= { ...editor, text })"
      @close="closeEditor"
    />
    <button v-else-if="openFile" type="button" class="resume" @click="emit('expand')">
      {{ t('edit', { name: openFile.name }) }}
    </button>
    <div
      v-show="!openFile && entries.length && !(isCollapsed && (isLong || !printed.length))"
      ref="log"
      class="log"
      role="log"
      tabindex="0"
      :aria-label="t('output')"
    >
      <div>
        <div v-for="(entry, index) of entries" :key="commandCount - entries.length + index" class="entry">
          <p class="command">$ {{ getFirstLine(entry.command) }}</p>
          <WrappedOutput :printed="entry.printed" :columns="columns" />
        </div>
        <p v-for="(line, index) of queued" :key="`queued ${index}`" class="command">$ {{ getFirstLine(line) }}</p>
      </div>
    </div>
    <template v-if="!openFile">
      <div class="prompt">
        <TerminalPrompt
          ref="prompt"
          v-model="typed"
          :rows="1"
          :label="t('command-line')"
          :placeholder="command ? '' : t('placeholder')"
          @keydown="onKey"
        />
        <button
          v-if="isRunning"
          class="interrupt"
          type="button"
          :aria-label="`^C: ${t('interrupt')}`"
          :title="t('interrupt')"
          @click.stop="interrupt"
        >
          ^C
        </button>
      </div>
      <p class="status" role="status">{{ status }}</p>
      <CompletionBar
        v-if="hasCompletionBar && (!isCollapsed || typed)"
        class="keys"
        :typed="typed"
        :ask="cluster.ask"
        :t="t"
        @put="line => (typed = line)"
        @enter="enter"
      />
    </template>
  </section>
</template>

<style scoped>
.command-line {
  --shell: #2b3544;
  --inset: 16px;

  display: flex;
  flex-direction: column;
  min-width: 0;
  min-height: 0;
  overflow: hidden;
  background: var(--shell);
  color: #f4f3ef;
  color-scheme: dark;
  font: 400 13px/19px var(--font-mono);
  font-variant-ligatures: none;
  cursor: text;
}

/* Reversed, so that the newest output stays in view unless you have scrolled up. */
.log {
  display: flex;
  flex: 0 1 auto;
  flex-direction: column-reverse;
  min-height: 0;
  padding: 2px var(--inset) 0;
  overflow: hidden auto;
  scrollbar-color: #7d8897 transparent;
  scrollbar-width: thin;
}

.command-line :is(.log, button):focus-visible {
  outline: 2px solid #ffd27a;
  outline-offset: -2px;
}

.command,
.status {
  margin: 0;
  color: #b9c2ce;
  white-space: pre-wrap;
  overflow-wrap: anywhere;
}

.command {
  margin-top: 10px;
}

.prompt {
  display: flex;
  flex: none;
  gap: 8px;
  align-items: start;
  padding: 10px var(--inset);
  font-size: calc(1em + 1px);
}

.prompt > label {
  flex: 1;
  min-width: 0;
}

.command-line .prompt :deep(textarea:is(*, :focus-visible)) {
  max-height: calc(var(--workspace-height) * 0.45);
  margin: 0;
  white-space: pre-wrap;
}

.prompt :deep(textarea::placeholder) {
  font-size: 14px;
  white-space: nowrap;
}

.status {
  flex: none;
  max-height: 30%;
  padding: 0 var(--inset);
  overflow: hidden;
}

.status:not(:empty) {
  padding-bottom: 8px;
}

.interrupt,
.resume {
  min-height: 24px;
  padding: 0 10px;
  border: 0;
  border-radius: 4px;
  background: #f4f3ef;
  color: var(--shell);
  font: inherit;
  cursor: pointer;
}

.resume {
  min-height: 44px;
  margin: 6px;
}

/* Delayed, because most commands finish before anyone could interrupt them. */
.interrupt {
  margin: -3px 0;
  animation: appear 0s 500ms backwards;
}

@keyframes appear {
  from {
    visibility: hidden;
  }
}

.command-line .keys {
  margin: auto 8px 8px;
}

.command-line .editor {
  padding: 10px var(--inset);
}

.collapsed :is(.command, .entry:not(:last-of-type)) {
  display: none;
}

.collapsed .log {
  padding-top: 8px;
}

@media (width >= 1700px) {
  .command-line {
    font-size: 15px;
    line-height: 22px;
  }
}

.phone .command-line {
  --inset: 12px;

  font-size: 12px;
  line-height: 17px;
}

/* iOS zooms in on a field with a smaller font. */
@media (pointer: coarse) {
  .prompt,
  .editor {
    font-size: 16px;
    line-height: 22px;
  }

  .interrupt {
    min-width: 44px;
    min-height: 36px;
    margin: -7px 0;
  }

  .command-line .editor :deep(button) {
    min-height: 40px;
  }
}
</style>
