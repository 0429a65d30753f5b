<script setup lang="ts">
import type { PageExercise } from '../packages/live/src/exercises/ui/page-exercise.ts'
import { computed, defineAsyncComponent, onMounted, ref, useTemplateRef } from 'vue'
import { useIsSlideActive, useNav, useSlideContext } from '../packages/client/src/slide/client.ts'
import { getDeckLanguage } from '../packages/client/src/slide/deck-language.ts'
import QrCode from '../packages/client/src/slide/QrCode.vue'
import { getExerciseMessages } from '../packages/live/src/exercises/ui/i18n.ts'
import TextWithCode from '../packages/live/src/exercises/ui/TextWithCode.vue'
import { loadExerciseOnSlide, useSlideExercise } from '../packages/live/src/exercises/ui/useSlideExercise.ts'
import { getClusterPageUrl, hasClusterPage } from '../packages/live/src/ui/cluster-page-url.ts'
import SceneProblem from '../packages/scenes/src/player/SceneProblem.vue'

/** An exercise on a live cluster: its goal, a QR code for the audience, and the `t` key to start it on the slide. */
const props = defineProps<{
  /** The exercise's ID in URLs. */
  id: string
  /** Set when it differs from the slide's title. */
  title?: string
  story?: string
  goal?: string
  /** Base URL of the site. Not needed on the site's own pages. */
  site?: string
  /** The full definition, for an exercise defined in an article. */
  task?: Partial<PageExercise>
}>()

const spoken = getDeckLanguage()
const t = getExerciseMessages(spoken)
const { $renderContext } = useSlideContext()
const { isPrintMode } = useNav()
const isActive = useIsSlideActive()
const exerciseUrl = computed(() => {
  const task = `task/${encodeURIComponent(props.id)}`
  if (props.site) return `${props.site}play/#${task}`
  // During PDF export, the page's URL is only reachable locally.
  return hasClusterPage() && !isPrintMode.value ? getClusterPageUrl(task) : undefined
})

const ExerciseOnSlide = defineAsyncComponent(loadExerciseOnSlide)
const isVisible = computed(() => isActive.value && ['slide', 'presenter'].includes($renderContext.value))
const canStart = computed(() => !isPrintMode.value && isVisible.value)
const running = useSlideExercise(props.id, props.task, canStart, spoken)
const { task: exercise, find, left, activeSession, isStarting, take, leave, show, showShell } = running

/** A hand-written slide may give only the ID. */
const hasOnlyId = !props.title && !props.story && !props.goal && !props.task
const content = computed(() => (hasOnlyId ? exercise.value : props))
const isUnknown = ref(false)
onMounted(async () => (isUnknown.value = hasOnlyId && !(await find())))

const here = useTemplateRef('here')
const slide = computed(() => here.value?.closest('.slidev-layout'))
</script>

<template>
  <SceneProblem v-if="isUnknown" :title="`<PracticeTask id=&quot;${id}&quot; />`" :problem="t('nobody')" />
  <div v-else ref="here" class="practice-task">
    <div>
      <h2 v-if="content?.title">
        {{ content.title }}
      </h2>
      <p v-if="content?.story">
        <TextWithCode :text="content.story" />
      </p>
      <p v-if="content?.goal" class="goal">
        <TextWithCode :text="content.goal" />
      </p>
      <button v-if="!isPrintMode" type="button" :title="t('begin-key')" :disabled="isStarting" @click.stop="take">
        {{ t(isStarting ? 'starting' : 'begin') }} <kbd v-if="!isStarting" aria-hidden="true">t</kbd>
      </button>
    </div>
    <a v-if="exerciseUrl" :href="exerciseUrl" target="_blank">
      <QrCode :address="exerciseUrl" />
      {{ t('try') }}
    </a>
    <Teleport v-if="activeSession && exercise" :to="slide" :disabled="!slide">
      <ExerciseOnSlide
        :task="exercise"
        :language="spoken"
        :shown="activeSession.shown"
        :shell="activeSession.shell"
        :left="left"
        @back="leave"
        @show="show"
        @shell="showShell"
      />
    </Teleport>
  </div>
</template>

<style scoped>
.practice-task {
  display: grid;
  grid-template-columns: 1fr auto;
  gap: 48px;
  align-items: center;
  width: var(--content);
  text-align: start;
  text-wrap: pretty;
}

h2 {
  margin: 0 0 12px;
  font-size: 30px;
  line-height: 36px;
}

p {
  margin: 0 0 16px;
  font-size: 26px;
  line-height: 36px;
}

.goal {
  font-weight: 640;
}

button {
  margin-top: 6px;
  padding: 4px 12px;
  border: var(--line-weight) solid var(--line-strong);
  border-radius: var(--radius);
  background: none;
  color: var(--ink);
  font: 600 18px/26px var(--font-sans);
  cursor: pointer;
}

button:hover {
  background: var(--raised);
}

button:focus-visible {
  outline: 3px solid var(--ink);
  outline-offset: 2px;
}

kbd {
  margin-inline-start: 4px;
  padding: 0 7px;
  border: 1px solid var(--line-strong);
  border-radius: 4px;
  color: var(--ink-soft);
  font: 500 16px/22px var(--font-mono);
}

a {
  display: grid;
  gap: 8px;
  color: inherit;
  font-size: 18px;
  text-align: center;
  text-decoration: none;
}

.qr-code {
  width: 230px;
}

/* On touch screens, the QR code links to the exercise's own page instead. */
@media (hover: none) and (pointer: coarse) {
  button {
    display: none;
  }
}
</style>
