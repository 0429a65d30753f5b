<script setup lang="ts">
import type { StepDrawing } from '../draw/drawing-pieces.ts'
import type { PlayerLabels } from './player-labels.ts'
import { computed, useTemplateRef } from 'vue'
import { SlideFooter, SlideFrame, useExtraPrintPages } from '#client/frame'
import { getGlobalTop, useSlideContext } from '#client/slide'
import FittedScene from './FittedScene.vue'
import ScenePlayer from './ScenePlayer.vue'

/** In print, a slide shows a scene's first key step. This adds a page for each of the others. */
const { drawings } = defineProps<{ drawings: readonly StepDrawing[]; words: PlayerLabels; language?: string }>()

const { $frontmatter } = useSlideContext()
const here = useTemplateRef<HTMLElement>('here')
/** A hand-written slide has its title only in a heading. */
const title = computed(
  () => $frontmatter.title ?? here.value?.closest('.slidev-layout')?.querySelector('h1')?.textContent,
)
const steps = drawings
  .filter(({ isPrinted }) => isPrinted)
  .slice(1)
  .map(({ index }) => index)
const pages = useExtraPrintPages(
  here,
  steps.map(step => `step-${step + 1}`),
)
</script>

<template>
  <span ref="here" hidden />
  <Teleport v-for="(page, at) of pages" :key="page.id" :to="page">
    <SlideFrame layout="picture">
      <h1>{{ title }}</h1>
      <template #aside>
        <FittedScene>
          <ScenePlayer :drawings="drawings" :words="words" :step="steps[at]!" paper summary />
        </FittedScene>
      </template>
    </SlideFrame>
    <SlideFooter :clicks="steps[at]" />
    <component :is="getGlobalTop()" v-if="getGlobalTop()" />
  </Teleport>
</template>
