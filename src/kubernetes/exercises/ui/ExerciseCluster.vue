<script setup lang="ts">
import type { Language } from '../../../locales/translate.ts'
import type { FormatExerciseMessage } from './i18n.ts'
import type { PageExercise } from './page-exercise.ts'
import { computed, onUnmounted, ref, useTemplateRef, watch } from 'vue'
import LiveCluster from '../../live/ui/LiveCluster.vue'
import PortraitOverlay from '../../live/ui/PortraitOverlay.vue'
import { useViewportFit } from '../../live/ui/useViewportFit.ts'
import { DEFAULT_CHECKPOINT } from '../../scenes/default-checkpoint.ts'
import ExerciseExplanation from './ExerciseExplanation.vue'
import ExerciseHeader from './ExerciseHeader.vue'
import ExerciseObjects from './ExerciseObjects.vue'
import { solvedIds } from './progress.ts'
import { useExercise } from './useExercise.ts'

/** An exercise and its cluster. The layout is chosen once, when the exercise starts. */
const props = defineProps<{
  tasks: readonly PageExercise[]
  nth: number
  language: Language
  isTall: boolean
  t: FormatExerciseMessage
}>()
const emit = defineEmits<{ next: []; restart: [] }>()

const task = props.tasks[props.nth]!
const renderOptions = { language: props.language, isTall: props.isTall }
const live = useTemplateRef('live')
const exercise = useExercise(task, renderOptions, live, () => emit('next'))
const { cluster, begun, problem, status, isSolved, hint, nextHint, put, watchAgain, onEnter } = exercise
exercise.persistWork()
const done = computed(() => props.tasks.map(({ id }) => solvedIds.value.includes(id)))
const next = computed(() => {
  const after = [...props.tasks.slice(props.nth + 1), ...props.tasks.slice(0, props.nth)]
  return after.find(({ id }) => !solvedIds.value.includes(id))
})

const head = useTemplateRef('head')
const headerHeight = ref(120)
/** Below this, the cluster's labels are too small to read. */
const MIN_ZOOM = 0.8
/** In px, including the gap. In a narrower window, the objects are listed below the cluster. */
const SIDEBAR_WIDTH = 320
const wideWindow = matchMedia('(min-width: 1180px)')
const hasSidebar = ref(Boolean(task.show) && wideWindow.matches)
const updateSidebar = () => (hasSidebar.value = Boolean(task.show) && wideWindow.matches)
wideWindow.addEventListener('change', updateSidebar)
onUnmounted(() => wideWindow.removeEventListener('change', updateSidebar))
const sidebarWidth = computed(() => (hasSidebar.value ? SIDEBAR_WIDTH : 0))
const { zoom } = useViewportFit(headerHeight, MIN_ZOOM, sidebarWidth)
const objects = computed(() => status.value?.objects ?? [])
const resizeObserver = new ResizeObserver(
  ([entry]) => (headerHeight.value = entry!.target.getBoundingClientRect().height - 10),
)
watch(head, element => element && resizeObserver.observe(element))
onUnmounted(() => resizeObserver.disconnect())
// In a short window, the header may be scrolled out of view when it announces the solution.
watch(isSolved, () => head.value?.scrollIntoView({ block: 'nearest' }), { flush: 'post' })

const isFolded = ref(false)
const headerProps = computed(() => ({
  task,
  nth: props.nth,
  done: done.value,
  isSolved: isSolved.value,
  grade: status.value,
  hint: hint.value,
  isTall: props.isTall,
  next: next.value,
  problem: problem.value,
  t: props.t,
}))
</script>

<template>
  <PortraitOverlay v-if="isTall" heading="">
    <div class="task-sheet" :class="{ seen: isSolved && !isFolded }" @keydown.enter.capture="onEnter">
      <ExerciseHeader v-bind="headerProps" @hint="nextHint" @put="put" @restart="emit('restart')" />
      <ExerciseObjects v-if="task.show" :objects="objects" :is-open="false" :t="t" />
      <LiveCluster
        ref="live"
        :ready="{ cluster, begun }"
        :beginning="DEFAULT_CHECKPOINT"
        :language="language"
        is-alone
        is-tall
      />
      <ExerciseExplanation
        v-if="isSolved && !isFolded"
        :task="task"
        :has-next="next !== undefined"
        :t="t"
        @again="watchAgain"
        @next="emit('next')"
        @close="isFolded = true"
      />
    </div>
  </PortraitOverlay>
  <div v-else class="task-page" :class="{ 'with-sidebar': hasSidebar }" @keydown.enter.capture="onEnter">
    <div ref="head" :style="{ width: `${868 * zoom}px` }">
      <ExerciseHeader
        v-bind="headerProps"
        @hint="nextHint"
        @put="put"
        @again="watchAgain"
        @next="emit('next')"
        @restart="emit('restart')"
      />
    </div>
    <main :style="{ zoom }">
      <LiveCluster
        ref="live"
        :ready="{ cluster, begun }"
        :beginning="DEFAULT_CHECKPOINT"
        :language="language"
        is-alone
      />
    </main>
    <aside v-if="task.show" :style="{ width: `${hasSidebar ? SIDEBAR_WIDTH : 868 * zoom}px` }">
      <ExerciseObjects :objects="objects" is-open :t="t" />
    </aside>
  </div>
</template>

<style scoped>
/* The header's height sets the zoom, and the zoom its width. Without a minimum, each would keep shrinking the other. */
.task-page > div {
  min-width: min(868px, 100% - 48px);
  margin: 0 auto;
}

.task-page > main {
  padding-top: 4px;
}

aside {
  box-sizing: border-box;
  margin: 0 auto;
  padding-top: 12px;
}

.with-sidebar {
  display: grid;
  grid-template: 'head objects' auto 'cluster objects' 1fr / auto auto;
  justify-content: center;
}

.with-sidebar > div {
  min-width: 812px;
}

.with-sidebar > aside {
  grid-area: objects;
  max-height: 100dvh;
  padding: 14px 0 0 28px;
  overflow-y: auto;
}
</style>
