<script setup lang="ts">
import { useSlideContext } from '../../slide/client.ts'
import { formatBars } from '../../slide/format-table.ts'
import SlideFrame from '../../slide/SlideFrame.vue'

defineOptions({ inheritAttrs: false })

const { $frontmatter } = useSlideContext()
</script>

<template>
  <SlideFrame layout="bars" :format="node => formatBars(node, $frontmatter.bars)">
    <slot />
  </SlideFrame>
</template>
