<script setup lang="ts">
import { useSlideContext } from '../../slide/client.ts'
import { getRowStyle } from '../../slide/get-row-style.ts'
import SlideFrame from '../../slide/SlideFrame.vue'

defineOptions({ inheritAttrs: false })

const { $frontmatter } = useSlideContext()
</script>

<template>
  <SlideFrame layout="code-pair" :style="getRowStyle($frontmatter.rowHeight)">
    <slot />
  </SlideFrame>
</template>
