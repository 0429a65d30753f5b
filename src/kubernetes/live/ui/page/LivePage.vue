<script lang="ts">
import type { PageRoute } from './route.ts'
import { count, tasks } from 'virtual:podium/tasks'
import { defineAsyncComponent, h } from 'vue'
import { getExerciseMessages } from '../../../exercises/ui/i18n.ts'
import { getInteractiveMessages } from '../i18n.ts'
import LiveCluster from '../LiveCluster.vue'
import LoadError from '../LoadError.vue'
import PortraitOverlay from '../PortraitOverlay.vue'
import { useViewportFit } from '../useViewportFit.ts'
import { language } from './setup-theme-and-language.ts'

/** Loaded on demand. */
const ExercisePage = defineAsyncComponent(async () => {
  try {
    const [{ default: page }, { default: exercisesLabel }] = await Promise.all([
      import('../../../exercises/ui/ExercisePage.vue'),
      tasks[language]!(),
    ])
    return (props: { practice: string }) =>
      h(page, {
        ...props,
        tasks: exercisesLabel.filter(({ id, isUnlisted }) => !isUnlisted || props.practice === `task/${id}`),
        language,
      })
  } catch (error) {
    console.error(error)
    return () => h(LoadError, { t: getInteractiveMessages(language) })
  }
})
</script>

<script setup lang="ts">
const props = defineProps<PageRoute>()

const t = getInteractiveMessages(language)
const { practice, ...place } = props
const cluster = { ...place, language, isAlone: true }
const { isTall, zoom } = useViewportFit()
const exercisesLabel = getExerciseMessages(language)('count', { count })
</script>

<template>
  <ExercisePage v-if="practice" :practice="practice" />
  <PortraitOverlay v-else-if="isTall" :heading="t('yours')">
    <template #heading>
      <header>
        <h1>{{ t('yours') }}</h1>
        <a href="#tasks">{{ exercisesLabel }}</a>
      </header>
    </template>
    <LiveCluster v-bind="cluster" is-tall />
  </PortraitOverlay>
  <main v-else :style="{ zoom }">
    <header>
      <h1>{{ t('yours') }}</h1>
      <a href="#tasks">{{ exercisesLabel }}</a>
    </header>
    <LiveCluster v-bind="cluster" />
  </main>
</template>
