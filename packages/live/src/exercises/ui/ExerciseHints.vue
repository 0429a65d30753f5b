<script setup lang="ts">
import type { FormatExerciseMessage } from './i18n.ts'
import type { PageExercise } from './page-exercise.ts'
import type { Link } from './useExerciseLinks.ts'
import { computed, useTemplateRef, watch } from 'vue'
import TextWithCommands from './TextWithCommands.vue'

/** The latest hint, and the ways to get more help. */
const props = defineProps<{
  task: PageExercise
  /** The visible hint, starting at 1. */
  hint: number
  lesson?: Link | undefined
  t: FormatExerciseMessage
}>()
const emit = defineEmits<{ hint: []; put: [text: string] }>()

/** Commands that follow the last sentence get a line of their own. */
const parts = computed(() => {
  const text = props.task.hints[props.hint - 1] ?? ''
  const [, prose = text, commands = ''] = /^([\s\S]*[.?!])((?:\s+`[^`]+`)+)$/.exec(text) ?? []
  return { prose, commands }
})
const count = computed(() => props.task.hints.length)

const box = useTemplateRef('box')
// A long hint may end below the room that the cluster leaves.
watch(
  () => props.hint,
  () => box.value?.scrollIntoView({ block: 'nearest' }),
  { flush: 'post' },
)
</script>

<template>
  <div ref="box" class="exercise-hints">
    <div role="status">
      <p v-if="hint" class="hint">
        <b>{{ t('hint-label', { nth: hint }) }}</b>
        {{ ' ' }}
        <TextWithCommands :text="parts.prose" @put="line => emit('put', line)" />
        <span v-if="parts.commands" class="commands">
          <TextWithCommands :text="parts.commands" @put="line => emit('put', line)" />
        </span>
      </p>
    </div>
    <div class="help">
      <p v-if="lesson" class="lesson">
        <svg viewBox="0 0 24 24" aria-hidden="true"><path d="M5 6h14M5 12h14M5 18h9" /></svg>
        {{ t('lesson') }} <a class="text-link" :href="lesson.url">{{ lesson.label }}</a>
      </p>
      <button v-if="task.gives" type="button" class="page-button" @click="emit('put', task.gives)">
        {{ t(task.gives.includes('\n') ? 'take-file' : 'take-line') }}
      </button>
      <button v-if="count > 1 || count > hint" type="button" class="page-button" @click="emit('hint')">
        {{ t('show-hint', { nth: (hint % count) + 1, count }) }}
      </button>
    </div>
  </div>
</template>

<style scoped>
.exercise-hints {
  font-size: 15px;
  line-height: 22px;
  scroll-margin-block: 6px;
}

.hint {
  margin: 8px 0 0;
  padding: 7px 12px;
  border-radius: var(--radius);
  background: var(--raised);
}

.commands {
  display: flex;
  flex-wrap: wrap;
  gap: 0 6px;
  margin-top: 2px;
}

.help {
  display: flex;
  flex-wrap: wrap;
  gap: 8px;
  align-items: center;
  justify-content: end;
  margin-top: 8px;
}

.lesson {
  flex: 1 1 220px;
  margin: 0;
}

svg {
  width: 18px;
  height: 18px;
  margin-right: 2px;
  fill: none;
  stroke: currentColor;
  stroke-width: 1.8;
  stroke-linecap: round;
  vertical-align: -4px;
}

.phone .help {
  gap: 14px 8px;
  justify-content: start;
  margin-top: 14px;
}

.phone .lesson {
  flex-basis: 100%;
}
</style>
