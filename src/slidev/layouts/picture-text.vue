<script setup lang="ts">
import { computed } from 'vue'
import { useSlideContext } from '../../components/slide/client.ts'
import SlideFrame from '../../components/slide/SlideFrame.vue'

defineOptions({ inheritAttrs: false })

const { $frontmatter } = useSlideContext()
/**
 * In px, as the compiler has found them:
 * the width of a picture of few pixels, and the type of a title beside one that fills its half.
 */
const sizes = computed(() => ({
  ...($frontmatter.pictureWidth ? { '--picture-width': `${$frontmatter.pictureWidth}px` } : {}),
  ...($frontmatter.panel ? { '--type-panel': `${$frontmatter.panel}px` } : {}),
}))
</script>

<template>
  <SlideFrame layout="picture-text" :class="{ panel: $frontmatter.panel }" :style="sizes">
    <slot />
    <template v-if="$slots.picture" #aside>
      <slot name="picture" />
    </template>
  </SlideFrame>
</template>
