<script setup lang="ts">
import { useSlideContext } from '../../slide/client.ts'
import { getPictureStyle } from '../../slide/get-picture-style.ts'
import SlideFrame from '../../slide/SlideFrame.vue'

/** The title is at the side if the compiler found a size for it, and otherwise at the top. */
defineOptions({ inheritAttrs: false })

const { $frontmatter } = useSlideContext()
</script>

<template>
  <SlideFrame
    layout="picture-text"
    :data-picture-at="$frontmatter.pictureAt"
    :style="getPictureStyle($slots.picture?.())"
    v-bind="$frontmatter.titleSize ? { side: 'paper', main: 'tint' } : {}"
  >
    <slot />
    <template v-if="$slots.picture" #aside>
      <slot name="picture" />
    </template>
  </SlideFrame>
</template>
