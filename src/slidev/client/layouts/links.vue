<script setup lang="ts">
import { useSlideContext } from '../../../components/slide/client.ts'
import SlideFrame from '../../../components/slide/SlideFrame.vue'

defineOptions({ inheritAttrs: false })

const { $frontmatter } = useSlideContext()
</script>

<template>
  <SlideFrame layout="links" v-bind="$frontmatter.titleSize ? { side: 'tint', class: 'short-list' } : {}">
    <slot />
  </SlideFrame>
</template>
