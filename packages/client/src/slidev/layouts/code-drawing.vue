<script setup lang="ts">
import { onMounted, useTemplateRef, watchEffect } from 'vue'
import { useSlideContext } from '../../slide/client.ts'
import { markLineClicks, revealLines } from '../../slide/line-steps.ts'
import SlideFrame from '../../slide/SlideFrame.vue'
import { useSinglePagePrint } from '../../slide/useSinglePagePrint.ts'
import { shareClicks } from '../../slide/useSteps.ts'

defineOptions({ inheritAttrs: false })

const { $clicks, $frontmatter } = useSlideContext()
const isSinglePagePrint = useSinglePagePrint()
const frame = useTemplateRef('frame')
shareClicks()

onMounted(() => {
  if (!$frontmatter.revealsLines) return

  const slide: Element = frame.value!.$el
  markLineClicks(slide)
  // In print, the drawing chooses each page's click.
  watchEffect(() => isSinglePagePrint.value || revealLines(slide, $clicks.value))
})
</script>

<template>
  <SlideFrame
    ref="frame"
    layout="code-drawing"
    has-question-band
    :style="{ '--drawing-width': `${$frontmatter.drawingWidth ?? 400}px` }"
  >
    <slot />
  </SlideFrame>
</template>
