<script setup lang="ts">
import { useSlideContext } from '../../slide/client.ts'
import SlideFrame from '../../slide/SlideFrame.vue'
import { shareClicks } from '../../slide/useSteps.ts'

defineOptions({ inheritAttrs: false })

const { $frontmatter } = useSlideContext()
shareClicks()
</script>

<template>
  <SlideFrame
    layout="code-drawing"
    has-question-band
    :style="{ '--drawing-width': `${$frontmatter.drawingWidth ?? 400}px` }"
  >
    <slot />
  </SlideFrame>
</template>
