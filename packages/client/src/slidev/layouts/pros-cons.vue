<script setup lang="ts">
import { useSlideContext } from '../../slide/client.ts'
import SlideFrame from '../../slide/SlideFrame.vue'

defineOptions({ inheritAttrs: false })

const { $frontmatter } = useSlideContext()
</script>

<template>
  <SlideFrame layout="pros-cons" :class="$frontmatter.kind">
    <slot />
  </SlideFrame>
</template>
