<script setup lang="ts">
import type { Grade } from '../types.ts'
import type { FormatExerciseMessage } from './i18n.ts'
import type { PageExercise } from './page-exercise.ts'
import { computed } from 'vue'
import ExerciseChecklist from './ExerciseChecklist.vue'
import ExerciseProgress from './ExerciseProgress.vue'
import TextWithCode from './TextWithCode.vue'
import TextWithCommands from './TextWithCommands.vue'

/**
 * The exercise's goal above the cluster, or its explanation once solved. In portrait, a hint replaces the story,
 * and the explanation appears below the cluster.
 */
const props = defineProps<{
  task: PageExercise
  /** Zero-based index of the exercise. `done` says which exercises are solved. */
  nth: number
  done: readonly boolean[]
  isSolved: boolean
  grade?: Grade
  /** The visible hint, starting at 1. */
  hint: number
  isTall: boolean
  next?: PageExercise
  problem?: string
  t: FormatExerciseMessage
}>()
const emit = defineEmits<{ hint: []; put: [text: string]; again: []; next: []; restart: [] }>()

const title = computed(() => {
  const baseTitle = props.task.title || props.task.goal
  return props.isSolved ? props.t('solved', { title: baseTitle }) : baseTitle
})
/** For screen readers. Adds a full stop unless the title already ends with punctuation. */
const announcement = computed(() =>
  props.isSolved ? `${title.value.replace(/([^.?!])$/, '$1.')} ${props.task.notice.replaceAll('`', '')}` : '',
)
</script>

<template>
  <section
    class="task-head"
    :class="{ tall: isTall, busy: task.gives && !isSolved, solved: isSolved }"
    aria-labelledby="task"
  >
    <ExerciseProgress class="place" :done="done" :nth="nth" :is-solved="isSolved" :t="t" @restart="emit('restart')" />
    <h1 id="task">
      <svg v-if="isSolved" class="check" viewBox="0 0 28 28" aria-hidden="true">
        <circle cx="14" cy="14" r="14" />
        <path d="M8.5 14.5l3.7 3.7L19.5 10.5" />
      </svg>
      {{ title }}
    </h1>
    <p class="status-message" role="status">
      {{ announcement }}
    </p>
    <template v-if="isSolved">
      <div v-if="!isTall" class="words">
        <p class="notice">
          <TextWithCode :text="task.notice" />
        </p>
        <p><TextWithCommands :text="task.why" @put="line => emit('put', line)" /></p>
      </div>
      <div v-if="!isTall" class="acts">
        <button type="button" @click="emit('again')">
          {{ t('again') }}
        </button>
        <button type="button" class="first" @click="emit('next')">
          {{ next ? t('next-task', { title: next.title || next.goal }) : t('all') }}
        </button>
      </div>
    </template>
    <template v-else>
      <p class="words">
        <template v-if="problem">
          {{ t('broken', { why: problem }) }}
        </template>
        <template v-else>
          <TextWithCode v-if="!isTall || !hint" :text="`${task.story} `" />
          <b v-if="task.title"><TextWithCode :text="task.goal" /></b>
        </template>
      </p>
      <ExerciseChecklist v-if="!problem" class="checklist" :task="task" :grade="grade" :t="t" />
      <div class="acts">
        <button v-if="task.gives" type="button" @click="emit('put', task.gives)">
          {{ t(task.gives.includes('\n') ? 'take-file' : 'take-line') }}
        </button>
        <button v-if="task.hints.length" type="button" @click="emit('hint')">
          {{ hint && task.hints.length > 1 ? t('nth-hint', { nth: (hint % task.hints.length) + 1 }) : t('hint') }}
        </button>
      </div>
      <p v-if="hint" class="hint" role="status">
        <span class="number">{{ hint }}</span>
        <span><TextWithCommands :text="task.hints[hint - 1]!" @put="line => emit('put', line)" /></span>
      </p>
    </template>
  </section>
</template>

<style scoped>
.task-head {
  display: grid;
  grid-template: 'title place place' auto 'words words acts' auto 'checks checks checks' auto 'hint hint hint' auto / auto 1fr auto;
  gap: 4px 32px;
  align-items: start;
  margin: 0 auto;
  padding: 14px 0 6px;
  font: 400 18px/26px var(--font-sans);
  text-wrap: pretty;
}

h1 {
  display: flex;
  grid-area: title;
  gap: 12px;
  align-items: center;
  margin: 0;
  font-size: 28px;
  font-weight: 680;
  line-height: 34px;
  letter-spacing: -0.02em;
}

.status-message {
  position: absolute;
  width: 1px;
  height: 1px;
  margin: 0;
  overflow: hidden;
  clip-path: inset(50%);
}

.check {
  flex: none;
  width: 32px;
  height: 32px;
  fill: var(--ink);
}

.check path {
  fill: none;
  stroke: var(--paper);
  stroke-width: 2.6;
  stroke-linecap: round;
  stroke-linejoin: round;
}

.place {
  grid-area: place;
  padding-top: 4px;
}

.words {
  grid-area: words;
  margin: 0;
  color: var(--ink-soft);
}

.words p {
  margin: 0;
}

b,
.notice {
  color: var(--ink);
  font-weight: 620;
}

.checklist {
  grid-area: checks;
}

.acts {
  display: flex;
  grid-area: acts;
  gap: 10px;
  justify-content: flex-end;
}

.hint {
  display: grid;
  grid-area: hint;
  grid-template-columns: auto 1fr;
  gap: 14px;
  align-items: center;
  margin: 6px 0 0;
  padding-top: 8px;
  border-top: 1px solid var(--line);
}

.number {
  display: inline-grid;
  place-items: center;
  box-sizing: border-box;
  width: 28px;
  height: 28px;
  border: 1.5px solid var(--line-strong);
  border-radius: 50%;
  font: 620 14px/1 var(--font-sans);
}

/* In a narrow window, the text also takes the width of the progress bar and the second button. */
@media (max-width: 915px) {
  .task-head:not(.tall) {
    column-gap: 20px;
    font-size: 17px;
    line-height: 24px;
  }

  .task-head:not(.tall) .place :deep(.bar) {
    display: none;
  }

  .task-head:not(.tall):is(.busy, .solved) {
    grid-template: 'title place' auto 'words words' auto 'acts acts' auto 'checks checks' auto 'hint hint' auto / 1fr auto;
  }

  .task-head:not(.tall) .acts {
    flex-wrap: wrap;
  }
}

.tall {
  grid-template: 'place place' auto 'title acts' auto 'words words' auto 'checks checks' auto 'hint hint' auto / 1fr auto;
  gap: 4px 10px;
  padding: 0 2px 10px;
  font-size: 17px;
  line-height: 24px;
}

/* Two buttons leave too little room for a title beside them. */
.tall.busy {
  grid-template: 'place place' auto 'title title' auto 'words words' auto 'checks checks' auto 'acts acts' auto 'hint hint' auto / 1fr auto;
}

.tall h1 {
  align-self: center;
  font-size: 24px;
  line-height: 29px;
}

.tall .place {
  justify-content: space-between;
  padding: 0;
}

.tall .hint {
  gap: 10px;
  align-items: start;
}
</style>
