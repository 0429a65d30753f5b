<script setup lang="ts">
import { useSlideContext } from '../../slide/client.ts'
import SlideFrame from '../../slide/SlideFrame.vue'

defineOptions({ inheritAttrs: false })

const { $frontmatter } = useSlideContext()
</script>

<template>
  <SlideFrame layout="links" v-bind="$frontmatter.titleSize ? { side: 'tint', class: 'short-list' } : {}">
    <slot />
  </SlideFrame>
</template>
