<script setup lang="ts">
import type { Language } from '../../../locales/translate.ts'
import type { PageExercise } from './page-exercise.ts'
import { computed, ref } from 'vue'
import { useViewportFit } from '../../live/ui/useViewportFit.ts'
import ExerciseCluster from './ExerciseCluster.vue'
import ExerciseList from './ExerciseList.vue'
import ExerciseSheet from './ExerciseSheet.vue'
import { getExerciseMessages } from './i18n.ts'
import { solvedIds } from './progress.ts'
import { clearWork } from './saved-work.ts'
import './exercises.css'

/** Routes between the exercise list (`tasks`), the printable sheet (`sheet`) and a single exercise (`task/typo`). */
const props = defineProps<{ practice: string; tasks: readonly PageExercise[]; language: Language }>()

const t = getExerciseMessages(props.language)
const { isTall } = useViewportFit()
const id = computed(() => /^task\/(.*)$/.exec(props.practice)?.[1])
const currentIndex = computed(() => props.tasks.findIndex(task => task.id === id.value))

const restartCount = ref(0)
function restart() {
  clearWork(id.value!)
  restartCount.value += 1
}

/** Opens the next unsolved exercise, or the list if none is left. */
function openNext() {
  const after = [...props.tasks.slice(currentIndex.value + 1), ...props.tasks.slice(0, currentIndex.value)]
  const next = after.find(task => !solvedIds.value.includes(task.id))
  location.hash = next ? `task/${next.id}` : 'tasks'
}
</script>

<template>
  <ExerciseCluster
    v-if="currentIndex >= 0"
    :key="`${id} ${isTall} ${restartCount}`"
    :tasks="tasks"
    :nth="currentIndex"
    :language="language"
    :is-tall="isTall"
    :t="t"
    @next="openNext"
    @restart="restart"
  />
  <ExerciseSheet v-else-if="practice === 'sheet'" :tasks="tasks" :t="t" />
  <ExerciseList v-else :tasks="tasks" :unknown="id" :language="language" :t="t" />
</template>
