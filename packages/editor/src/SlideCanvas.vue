<script setup lang="ts">
import type { RenderContext } from '#client/renderer'
import type { EditorSlide } from './worker/types.ts'
import { onMounted, onUnmounted, ref, useTemplateRef } from 'vue'
import { getSlideKey } from './article-state.ts'
import SlideView from './SlideView.vue'

/** Scales a slide to its container. With `isLazy`, it renders only when it nears the viewport. */
const {
  slide,
  no,
  click = 0,
  as = 'previewNext',
  isLazy = false,
} = defineProps<{
  slide: EditorSlide
  no: number
  /** Ignored for an `overview`, which shows the last click. */
  click?: number
  as?: RenderContext
  isLazy?: boolean
}>()
defineEmits<{ clicks: [total: number] }>()

const root = useTemplateRef<HTMLElement>('root')
const isNear = ref(!isLazy)
const observer = new IntersectionObserver(
  entries => {
    isNear.value ||= entries.some(({ isIntersecting }) => isIntersecting)
    if (isNear.value) observer.disconnect()
  },
  { rootMargin: '400px' },
)
onMounted(() => isNear.value || observer.observe(root.value!))
onUnmounted(() => observer.disconnect())
</script>

<template>
  <div ref="root" class="canvas">
    <div v-if="isNear" class="canvas-inner">
      <SlideView
        :key="getSlideKey(slide) ?? no"
        :slide
        :no
        :click="as === 'overview' ? Infinity : click"
        :as
        @clicks="$emit('clicks', $event)"
      />
    </div>
  </div>
</template>
