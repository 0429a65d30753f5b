<script setup lang="ts">
import type { Language } from '#client/translate'
import type { FormatExerciseMessage } from './i18n.ts'
import type { PageExercise } from './page-exercise.ts'
import type { SiteExercises } from './useSiteExercises.ts'
import { computed, useTemplateRef, watch } from 'vue'
import ClusterWorkspace from '../../ui/page/ClusterWorkspace.vue'
import { useWorkspaceLayout } from '../../ui/page/useWorkspaceLayout.ts'
import { isDiagnostic } from '../is-diagnostic.ts'
import { recordCommand } from './exercise-progress.ts'
import ExerciseChecklist from './ExerciseChecklist.vue'
import ExerciseExplanation from './ExerciseExplanation.vue'
import ExerciseHints from './ExerciseHints.vue'
import ExerciseObjects from './ExerciseObjects.vue'
import SolvedIcon from './SolvedIcon.vue'
import TextWithCode from './TextWithCode.vue'
import { useExercise } from './useExercise.ts'
import { useExerciseLinks } from './useExerciseLinks.ts'

/** An exercise and its cluster. Once it is solved, the explanation replaces the goal and the hints. */
const props = defineProps<{ task: PageExercise; site: SiteExercises; language: Language; t: FormatExerciseMessage }>()
const emit = defineEmits<{ restart: [] }>()

const { task, t } = props
const { position, lesson, next } = useExerciseLinks(task, props.site, t)
const workspace = useTemplateRef('workspace')
const options = { language: props.language, isTall: useWorkspaceLayout().isTall.value, hidesCauses: true }
const exercise = useExercise(task, options, workspace, () => location.assign(next.value.url))
const { cluster, problem, status, isSolved, hint, nextHint, put, watchAgain, onEnter } = exercise
exercise.persistWork()

watch(hint, () => workspace.value?.showHints())
// The last hint names the cause.
watch(
  () => isSolved.value || (hint.value > 0 && hint.value === task.hints.length),
  isExplained => isExplained && cluster.ask('inspect', ['*']),
  { immediate: true },
)
const hidesConditions = computed(() => isDiagnostic(task) && !status.value?.inspected?.includes('*'))

const heading = useTemplateRef('heading')
// In a short window, the heading may be scrolled out of view when it announces the solution.
watch(isSolved, () => heading.value?.scrollIntoView({ block: 'nearest' }), { flush: 'post' })

const name = (task.title || task.goal).replaceAll('`', '')
const title = computed(() => (isSolved.value ? t('solved', { title: name }) : name))
/** For screen readers. Adds a full stop unless the title already ends with punctuation. */
const announcement = computed(() =>
  isSolved.value ? `${title.value.replace(/([^.?!])$/, '$1.')} ${task.notice.replaceAll('`', '')}` : '',
)
</script>

<template>
  <ClusterWorkspace
    ref="workspace"
    :cluster="cluster"
    :language="language"
    :has-objects="task.show !== undefined"
    :has-hints="!isSolved && !problem && Boolean(task.hints.length || task.gives || lesson)"
    @command="recordCommand(task.id)"
    @keydown.enter.capture="onEnter"
  >
    <div ref="heading" class="workspace-title" :class="{ 'while-typing': isSolved || !task.title }">
      <h1><SolvedIcon v-if="isSolved" class="solved-icon" />{{ title }}</h1>
      <div class="task-place">
        <button type="button" class="text-link" @click="emit('restart')">{{ t('restart') }}</button>
        <a v-if="position" class="text-link" href="#tasks" :aria-label="t('place-label', position)">
          {{ t('place', position) }}
        </a>
      </div>
    </div>
    <p class="announcement while-typing" role="status">{{ announcement }}</p>
    <ExerciseExplanation
      v-if="isSolved"
      :task="task"
      :next="next"
      :lesson="lesson"
      :has-results="site.contents.value?.hasProgress ?? false"
      :t="t"
      @put="put"
      @again="watchAgain"
    />
    <p v-else-if="problem" class="story" role="alert">{{ t('broken', { why: problem }) }}</p>
    <template v-else>
      <p class="story while-typing">
        <span><TextWithCode :text="`${task.story} `" /></span>
        <b v-if="task.title"><TextWithCode :text="task.goal" /></b>
      </p>
      <ExerciseChecklist class="checklist" :task="task" :grade="status" :hides-conditions="hidesConditions" :t="t" />
    </template>
    <template #hints>
      <ExerciseHints :task="task" :hint="hint" :lesson="lesson" :t="t" @hint="nextHint" @put="put" />
    </template>
    <template #objects>
      <ExerciseObjects v-if="status" :objects="status.objects" :t="t" @put="put" />
    </template>
  </ClusterWorkspace>
</template>

<style scoped>
.solved-icon {
  width: 1em;
  height: 1em;
  margin-right: 8px;
  vertical-align: -0.14em;
}

.announcement {
  position: fixed;
  width: 1px;
  height: 1px;
  margin: 0;
  overflow: hidden;
  clip-path: inset(50%);
}

.story {
  margin: 2px 0 6px;
  color: var(--ink-soft);
}

.story b {
  color: var(--ink);
  font-weight: 660;
}

.phone .checklist {
  font-size: 15px;
}

.typing.phone .story > span {
  display: none;
}
</style>
