<script setup lang="ts">
import type { Language } from '#client/translate'
import type { PageExercise } from './page-exercise.ts'
import { ref, watchEffect } from 'vue'
import { setPlace } from '#client/site'
import ExerciseCluster from './ExerciseCluster.vue'
import ExerciseList from './ExerciseList.vue'
import ExerciseSheet from './ExerciseSheet.vue'
import { getExerciseMessages } from './i18n.ts'
import { clearWork } from './saved-work.ts'
import { useSiteExercises } from './useSiteExercises.ts'

/**
 * Shows the exercise list (`tasks`), the printable sheet (`sheet`) or a single exercise (`task/typo`). It is mounted
 * again for each URL.
 */
const props = defineProps<{ practice: string; tasks: readonly PageExercise[]; language: Language }>()

const t = getExerciseMessages(props.language)
const site = useSiteExercises(props.tasks)
const id = /^task\/(.*)$/.exec(props.practice)?.[1]
const task = props.tasks.find(each => each.id === id)

setPlace(task ? { exercise: task.id } : {})
watchEffect(() => {
  document.title = [task ? task.title || task.goal : t('practise'), site.contents.value?.title]
    .filter(Boolean)
    .join(' · ')
})

const restartCount = ref(0)
function restart({ id }: PageExercise) {
  clearWork(id)
  restartCount.value += 1
}
</script>

<template>
  <ExerciseCluster
    v-if="task"
    :key="restartCount"
    :task="task"
    :site="site"
    :language="language"
    :t="t"
    @restart="restart(task)"
  />
  <ExerciseSheet v-else-if="practice === 'sheet'" :tasks="site.listed.value" :t="t" />
  <ExerciseList v-else :site="site" :unknown="id" :t="t" />
</template>
