<script setup lang="ts">
import type { Language } from '#client/translate'
import type { PlaybackState, ShellState } from '../../ui/protocol.ts'
import type { PageExercise } from './page-exercise.ts'
import { computed, onMounted, onUnmounted, ref, useTemplateRef, watch } from 'vue'
import { getShortcutKey } from '#client/keys'
import { isServed } from '../../ui/host-connection.ts'
import LiveCluster from '../../ui/LiveCluster.vue'
import { recordCommand } from './exercise-progress.ts'
import ExerciseChecklist from './ExerciseChecklist.vue'
import { getExerciseMessages } from './i18n.ts'
import TextWithCode from './TextWithCode.vue'
import TextWithCommands from './TextWithCommands.vue'
import { useExercise } from './useExercise.ts'

/** Runs an exercise on its slide. The goal or hint takes one or two lines, and the cluster gets the rest. */
const props = defineProps<{
  task: PageExercise
  language: Language
  /** Cluster and terminal state mirrored from another window. */
  shown?: PlaybackState | undefined
  shell?: ShellState | undefined
  /** The state to resume from when the exercise is reopened. */
  left?: PlaybackState | undefined
}>()
const emit = defineEmits<{ back: []; show: [shown: PlaybackState]; shell: [shell: ShellState] }>()

const t = getExerciseMessages(props.language)
const live = useTemplateRef('live')
const renderOptions = { language: props.language, isTall: false } as const
const exercise = useExercise(props.task, renderOptions, live, () => emit('back'), props.shown)
const { cluster, begun, problem, status, isSolved, hint, nextHint, put, watchAgain, onEnter } = exercise
/** Read once, because later updates change `left`. */
const { left, shown: isJoining } = props
void begun.then(async () => {
  if (isJoining) return
  if (left) await cluster.ask('start', { shown: left })
  // Start paused, unless an external kubectl may act first. This also notifies the other windows.
  await cluster.ask('pace', isServed ? 1 : 0)
})

const EMPTY_SHELL: ShellState = { typed: '', asked: '', printed: [], ahead: [], isOpen: false }
let localShell = EMPTY_SHELL
/** Includes the hint, so that all windows show it. */
function publishShell(now: ShellState) {
  const knownCount = Math.max(localShell.commandCount ?? 0, props.shell?.commandCount ?? 0)
  if ((now.commandCount ?? 0) > knownCount) recordCommand(props.task.id)
  localShell = now
  emit('shell', { ...now, hint: hint.value })
}
const remoteShell = computed(() => {
  if (!props.shell) return undefined
  const { hint, ...shell } = props.shell
  return shell
})
watch(
  () => props.shell,
  shell => {
    if (shell?.hint !== undefined) hint.value = shell.hint
  },
  { immediate: true },
)
watch(hint, now => now !== props.shell?.hint && publishShell(localShell))

/** T closes the exercise again, unless it is part of a command. */
function onKey(event: KeyboardEvent) {
  const field = (event.target as Element).closest?.('input, textarea, select, [contenteditable]')
  const isTyping = live.value?.isTyping() || (field && !field.closest('.command-line'))
  if (getShortcutKey(event) !== 't' || isTyping) return
  event.preventDefault()
  event.stopPropagation()
  if (!event.repeat) emit('back')
}

const hintLabel = computed(() => {
  const { length } = props.task.hints
  return hint.value && length > 1 ? t('nth-hint', { nth: (hint.value % length) + 1 }) : t('hint')
})

/** The slide and the header are measured to fit the cluster. */
const [slide, head] = [useTemplateRef('slide'), useTemplateRef('head')]
const padding = 12
const availableHeight = ref(490)
const headerHeight = ref(40)
const resizeObserver = new ResizeObserver(() => {
  availableHeight.value = slide.value ? slide.value.clientHeight - padding : availableHeight.value
  headerHeight.value = head.value?.offsetHeight ?? headerHeight.value
})
/** In px, including the timeline. */
const CLUSTER_SIZE = { width: 868, height: 446 }
const zoom = computed(() => Math.min(1, (availableHeight.value - headerHeight.value) / CLUSTER_SIZE.height))

onMounted(() => {
  addEventListener('keydown', onKey, { capture: true })
  resizeObserver.observe(slide.value!)
  resizeObserver.observe(head.value!)
})
onUnmounted(() => {
  removeEventListener('keydown', onKey, { capture: true })
  resizeObserver.disconnect()
})
</script>

<template>
  <section
    ref="slide"
    class="task-on-slide"
    :aria-label="task.title || task.goal"
    data-keeps-keys
    @keydown.enter.capture="onEnter"
    @keydown.stop="$event.key === 'Escape' && emit('back')"
    @pointerdown.stop
    @touchstart.stop
    @click.stop
  >
    <div ref="head" class="head">
      <p v-if="problem">
        {{ t('broken', { why: problem }) }}
      </p>
      <p v-else role="status">
        <template v-if="isSolved">
          <b>{{ t('solved', { title: '' }) }}</b> <TextWithCode :text="task.notice || task.goal" />
        </template>
        <TextWithCommands v-else-if="hint" :text="task.hints[hint - 1]!" @put="put" />
        <b v-else><TextWithCode :text="task.goal" /></b>
      </p>
      <button v-if="isSolved" type="button" @click="watchAgain">
        {{ t('again') }}
      </button>
      <template v-else-if="!problem">
        <button v-if="task.gives" type="button" @click="put(task.gives)">
          {{ t(task.gives.includes('\n') ? 'take-file' : 'take-line') }}
        </button>
        <button v-if="task.hints.length" type="button" @click="nextHint">
          {{ hintLabel }}
        </button>
        <ExerciseChecklist class="checklist" :task="task" :grade="status" :t="t" />
      </template>
    </div>
    <div class="cluster" :style="{ zoom, width: `${CLUSTER_SIZE.width}px` }">
      <LiveCluster
        ref="live"
        :ready="{ cluster, begun }"
        :beginning="`task/${task.id}`"
        :language="language"
        :shown="shown"
        :shell="remoteShell"
        @back="emit('back')"
        @show="now => emit('show', now)"
        @shell="publishShell"
      />
    </div>
  </section>
</template>

<style scoped>
.task-on-slide {
  position: absolute;
  z-index: 2;
  inset: 0 0 44px;
  padding: 12px 56px 0;
  background: var(--paper);
  color: var(--ink);
  text-align: start;
}

.head {
  display: flex;
  flex-wrap: wrap;
  gap: 2px 10px;
  align-items: center;
  min-height: 36px;
  padding-bottom: 4px;
  font: 400 18px/24px var(--font-sans);
  text-wrap: pretty;
}

p {
  flex: 1;
  margin: 0;
}

.head > button {
  min-height: 32px;
  padding: 2px 12px;
  border: 1.5px solid var(--ink);
  border-radius: var(--radius);
  background: var(--paper);
  color: var(--ink);
  font: 620 16px/1.25 var(--font-sans);
  white-space: nowrap;
  cursor: pointer;
}

.head :deep(button:focus-visible) {
  outline: 3px solid var(--actor-kube-apiserver);
  outline-offset: 3px;
}

.checklist {
  width: 100%;
}

b {
  font-weight: 640;
}

.cluster {
  margin: 0 auto;
}
</style>
