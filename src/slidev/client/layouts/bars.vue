<script setup lang="ts">
import { useSlideContext } from '../../../components/slide/client.ts'
import { formatBars } from '../../../components/slide/format-table.ts'
import SlideFrame from '../../../components/slide/SlideFrame.vue'

defineOptions({ inheritAttrs: false })

const { $frontmatter } = useSlideContext()
</script>

<template>
  <SlideFrame layout="bars" main="tint" :format="node => formatBars(node, $frontmatter.bars)">
    <slot />
  </SlideFrame>
</template>
