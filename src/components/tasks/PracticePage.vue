<script setup lang="ts">
import type { PageTask } from './pageTask.ts'
import { computed } from 'vue'
import { useRoom } from '../live/useRoom.ts'
import { solved } from './progress.ts'
import TaskCluster from './TaskCluster.vue'
import TaskList from './TaskList.vue'
import TaskSheet from './TaskSheet.vue'
import { taskWordsIn } from './words.ts'
import './tasks.css'

/** Tasks on the cluster in the page: all of them to choose from (`tasks`), on paper (`sheet`), or one (`task/typo`). */
const props = defineProps<{ practice: string, tasks: readonly PageTask[], language: 'en' | 'fr' }>()

const say = taskWordsIn(props.language)
const { isTall } = useRoom()
const id = computed(() => /^task\/(.*)$/.exec(props.practice)?.[1])
const nth = computed(() => props.tasks.findIndex(task => task.id === id.value))

/** The next one that isn't solved yet; after the last one, all of them. */
function goOn() {
  const after = [...props.tasks.slice(nth.value + 1), ...props.tasks.slice(0, nth.value)]
  const next = after.find(task => !solved.value.includes(task.id))
  location.hash = next ? `task/${next.id}` : 'tasks'
}
</script>

<template>
  <TaskCluster
    v-if="nth >= 0" :key="`${id} ${isTall}`" :tasks="tasks" :nth="nth" :language="language" :is-tall="isTall" :say="say"
    @next="goOn"
  />
  <TaskSheet v-else-if="practice === 'sheet'" :tasks="tasks" :say="say" />
  <TaskList v-else :tasks="tasks" :unknown="id" :language="language" :say="say" />
</template>
