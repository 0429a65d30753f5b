<script setup lang="ts">
import type { DiagramStepCaption } from '../drawing-registry.ts'
import { useTemplateRef } from 'vue'
import { getGlobalTop, useSlideContext } from '../slide/client.ts'
import SlideFooter from '../slide/SlideFooter.vue'
import SlideFrame from '../slide/SlideFrame.vue'
import { useExtraPrintPages } from '../slide/useExtraPrintPages.ts'
import DiagramCaption from './DiagramCaption.vue'

/** In the PDF, adds a page with all captions of a diagram. */
defineProps<{ captions: readonly DiagramStepCaption[] }>()

const { $frontmatter } = useSlideContext()
const pages = useExtraPrintPages(useTemplateRef('here'), ['words'])
</script>

<template>
  <span ref="here" hidden />
  <Teleport v-for="page of pages" :key="page.id" :to="page">
    <SlideFrame layout="picture">
      <h1>{{ $frontmatter.title }}</h1>
      <template #aside>
        <ul class="diagram-words">
          <li v-for="caption of captions" :key="caption.name">
            <DiagramCaption :caption="caption" />
          </li>
        </ul>
      </template>
    </SlideFrame>
    <SlideFooter />
    <component :is="getGlobalTop()" v-if="getGlobalTop()" />
  </Teleport>
</template>
