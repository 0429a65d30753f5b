<script setup lang="ts">
import { useSlideContext } from '../../slide/client.ts'
import { getPictureStyle } from '../../slide/get-picture-style.ts'
import SlideFrame from '../../slide/SlideFrame.vue'

defineOptions({ inheritAttrs: false })

const { $frontmatter } = useSlideContext()
</script>

<template>
  <SlideFrame
    layout="picture"
    has-question-band
    :style="getPictureStyle($slots.picture?.())"
    :class="{ gallery: $frontmatter.gallery }"
  >
    <slot />
    <template v-if="$slots.picture" #aside>
      <slot name="picture" />
    </template>
  </SlideFrame>
</template>
