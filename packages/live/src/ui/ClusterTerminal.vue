<script setup lang="ts">
import type { ClusterClient } from './cluster-client.ts'
import type { FormatMessage } from './i18n.ts'
import type { ShellState } from './protocol.ts'
import { computed, nextTick, onMounted, ref, toRaw, useTemplateRef, watch } from 'vue'
import CompletionBar from './CompletionBar.vue'
import TerminalButtons from './TerminalButtons.vue'
import TerminalEditor from './TerminalEditor.vue'
import TerminalOutput from './TerminalOutput.vue'
import TerminalPrompt from './TerminalPrompt.vue'
import { cancelTypeAhead, finishTypeAhead } from './type-ahead.ts'
import { usePromptFocus } from './usePromptFocus.ts'
import { useShell } from './useShell.ts'
import { useShellSync } from './useShellSync.ts'
import { useTerminalEditor } from './useTerminalEditor.ts'

/**
 * A kubectl prompt in place of the caption. Long output expands upwards until it is collapsed or a key is pressed, and
 * the cluster view shrinks to make room.
 */
const props = defineProps<{
  cluster: ClusterClient
  /** Shown until the first command. */
  greeting: string
  t: FormatMessage
  /** Portrait layout. */
  isTall?: boolean
  /** Terminal state mirrored from another window. */
  shell?: ShellState
}>()
const emit = defineEmits<{ shell: [shell: ShellState]; /** Extra height in px. */ grow: [height: number] }>()
const { printed, view, editor } = props.cluster
const {
  typed,
  command,
  scrollback,
  commandCount,
  queued,
  completions,
  isRunning,
  isOpen,
  onKey,
  enter,
  interrupt,
  clear,
  show,
} = useShell(props.cluster)

const box = useTemplateRef('box')
const prompt = useTemplateRef<{ input: HTMLTextAreaElement | null }>('prompt')
const input = computed(() => prompt.value?.input)
const output = useTemplateRef('output')
const focus = usePromptFocus(input, { onKey })
onMounted(() => (input.value ? finishTypeAhead(input.value) : cancelTypeAhead()))

/** Shrinks the font for wide tables, down to a legible minimum. */
const fontSize = computed(() => {
  const longest = Math.max(0, ...printed.value.flatMap(({ text }) => text.split('\n').map(line => line.length)))
  return `${Math.min(16, Math.max(12.5, (props.isTall ? 620 : 1400) / Math.max(longest, 1)))}px`
})
/** Hides the manifest that follows a command. */
const getFirstLine = (text: string) => text.split('\n')[0]!
/** Short output fits on the same line as its command. */
const isLong = computed(() => {
  const maxLength = props.isTall ? 36 : 84
  const lines = printed.value.flatMap(({ text }) => text.split('\n'))
  return (
    lines.length + queued.value.length > 1 || getFirstLine(command.value).length + (lines[0]?.length ?? 0) > maxLength
  )
})

const isRewound = computed(() => view.value !== undefined && view.value.done < view.value.moment.history.actions.length)
/** Whether a file was inserted for editing. If so, as much of it as fits is shown. */
const isFile = ref(false)
/** A pasted manifest shows only a few lines. */
const rows = computed(() => Math.min(isFile.value ? 14 : 6, typed.value.split('\n').length))
watch(typed, now => (isFile.value &&= now.includes('\n')))
/** Earlier output is shown only on request, because it takes room from the cluster view. */
const showsScrollback = ref(false)
watch([commandCount, command], () => (showsScrollback.value = false))
function onWheel({ deltaY }: WheelEvent) {
  if (deltaY < 0 && scrollback.value.length && !output.value?.$el.scrollTop) showsScrollback.value = true
}
const isExpanded = computed(() => showsScrollback.value || (isOpen.value && isLong.value) || rows.value > 1)
const hint = computed(() => {
  if (isRewound.value) return props.t('discards-history')
  if (!command.value) return props.t('placeholder')
  return view.value?.pace === 0 ? props.t('paused') : ''
})
// After a rewind, the output belongs to a command that hasn't run yet.
watch(
  () => view.value?.done ?? 0,
  (now, before) => {
    if (now < before) clear()
  },
)

/** Height in px with one line of output and the prompt. */
const COLLAPSED_HEIGHT = 50
const { openFile, closeEditor, mirrorEditor } = useTerminalEditor(props.cluster, focus)

watch([printed, queued, isOpen, rows, showsScrollback, () => !openFile.value], async () => {
  await nextTick()
  // The editor covers the cluster view instead of shrinking it.
  if (openFile.value) return emit('grow', 0)
  const log = output.value?.$el as HTMLElement | undefined
  log?.scrollTo({ top: log.scrollHeight })
  emit('grow', isExpanded.value ? Math.max(0, (box.value?.offsetHeight ?? 0) - COLLAPSED_HEIGHT) : 0)
})
useShellSync(
  () => ({
    typed: typed.value,
    asked: command.value,
    printed: toRaw(printed.value).map(toRaw),
    ahead: toRaw(queued.value),
    isOpen: isOpen.value,
    commandCount: commandCount.value,
    editor: toRaw(openFile.value),
  }),
  () => props.shell,
  shell => {
    show(shell)
    mirrorEditor(shell.editor)
  },
  shell => emit('shell', shell),
)

/** Inserts a command or file without running it. */
async function put(text: string) {
  typed.value = text
  isFile.value = text.includes('\n')
  await nextTick()
  input.value?.scrollTo({ top: 0 })
  focus()
}
defineExpose({ focus, put, typed })
</script>

<template>
  <div v-if="openFile" class="command-line editing">
    <TerminalEditor
      :file="openFile"
      :is-read-only="!editor"
      :t="t"
      @change="text => (editor &&= { ...editor, text })"
      @close="closeEditor"
    />
  </div>
  <div v-else ref="box" class="command-line" :class="{ open: isExpanded, file: rows > 6 }" @click="input?.focus()">
    <TerminalOutput
      ref="output"
      class="output"
      :tabindex="isExpanded ? 0 : -1"
      :aria-label="t('output')"
      :command="getFirstLine(command)"
      :scrollback="showsScrollback ? scrollback : []"
      :printed="printed"
      :queued="queued.map(getFirstLine)"
      :greeting="greeting"
      :style="{ fontSize: isOpen ? fontSize : undefined }"
      @wheel.passive="onWheel"
    />
    <p v-if="completions.length" class="completions" role="status">
      {{ completions.join('  ') }}
    </p>
    <p v-if="isRewound" class="sr-only" role="status">
      {{ t('discards-history') }}
    </p>
    <p v-if="typed.endsWith('\n')" class="manifest-hint" role="status">
      {{ t('manifest') }}
    </p>
    <TerminalPrompt
      ref="prompt"
      v-model="typed"
      :rows="rows"
      :label="t('command-line')"
      :placeholder="hint"
      @keydown="onKey"
    />
    <CompletionBar
      v-if="isTall"
      :typed="typed"
      :ask="cluster.ask"
      :t="t"
      @put="line => (typed = line)"
      @enter="enter"
    />
    <TerminalButtons
      v-model:is-open="isOpen"
      v-model:shows-scrollback="showsScrollback"
      :has-scrollback="scrollback.length > 0"
      :can-collapse="isLong && printed.length > 0"
      :is-running="isRunning"
      :t="t"
      @interrupt="interrupt"
    />
  </div>
</template>

<style scoped>
.command-line {
  --shell: #2b3544;

  position: absolute;
  z-index: 2;
  right: 0;
  bottom: 16px;
  left: 0;
  display: flex;
  flex-direction: column;
  justify-content: flex-end;
  height: 50px;
  padding: 3px 12px;
  border-radius: 8px;
  background: var(--shell);
  color: #f4f3ef;
  font: 500 16px/22px var(--font-mono);
  cursor: text;
}

:global(html.dark .command-line) {
  box-shadow: 0 0 0 1px var(--line);
}

.command-line.open {
  height: auto;
  max-height: 210px;
  min-height: 50px;
}

.command-line.editing {
  z-index: 4;
  height: 400px;
}

.command-line.file {
  max-height: 276px;
}

.output {
  flex: 0 1 auto;
  min-height: 0;
  padding-right: 24px;
  overflow: hidden;
  scrollbar-width: none;
}

.open .output {
  overflow: auto;
}

.command-line:not(.open) .output {
  display: flex;
  gap: 16px;
  height: 22px;
  white-space: nowrap;
}

p {
  margin: 0;
  font: inherit;
}

.sr-only {
  position: absolute;
  width: 1px;
  height: 1px;
  overflow: hidden;
  clip-path: inset(50%);
}

.completions {
  position: absolute;
  right: 0;
  bottom: 100%;
  left: 0;
  max-height: 162px;
  margin-bottom: 4px;
  padding: 6px 12px;
  overflow: hidden;
  border-radius: 8px;
  background: var(--shell);
  white-space: pre-wrap;
}

.manifest-hint {
  color: #b9c2ce;
}

.tall .command-line {
  position: sticky;
  z-index: 2;
  bottom: 44px;
  box-sizing: border-box;
  width: 404px;
  height: auto;
  min-height: 0;
  max-height: 40dvh;
  padding: 6px 12px;
}

.tall .command-line.editing {
  height: 60dvh;
  max-height: none;
}

.tall .output:empty {
  display: none;
}
</style>
