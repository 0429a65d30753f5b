<script lang="ts">
import type { PageRoute } from './route.ts'
import { tasks } from 'virtual:podium/tasks'
import { defineAsyncComponent, h } from 'vue'
import { getInteractiveMessages } from '../i18n.ts'
import LoadError from '../LoadError.vue'
import { language } from './page-language.ts'
import PlaygroundPage from './PlaygroundPage.vue'

/** Loaded on demand. */
const ExercisePage = defineAsyncComponent(async () => {
  try {
    const [{ default: page }, { default: exercises }] = await Promise.all([
      import('../../exercises/ui/ExercisePage.vue'),
      tasks[language]!(),
    ])
    return (props: { practice: string }) => h(page, { ...props, tasks: exercises, language })
  } catch (error) {
    console.error(error)
    return () => h(LoadError, { t: getInteractiveMessages(language) })
  }
})
</script>

<script setup lang="ts">
defineProps<PageRoute>()
</script>

<template>
  <ExercisePage v-if="practice" :practice="practice" />
  <PlaygroundPage v-else :beginning="beginning" :link="link" :language="language" />
</template>
