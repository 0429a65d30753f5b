<script setup lang="ts">
import type { VNode } from 'vue'
import { useSlideContext } from '../../slide/client.ts'
import { formatItems } from '../../slide/format-items.ts'
import SlideFrame from '../../slide/SlideFrame.vue'

defineOptions({ inheritAttrs: false })

const { $frontmatter } = useSlideContext()
const toCells = (node: VNode) => formatItems(node, { hasNames: false })
</script>

<template>
  <SlideFrame layout="long-list" v-bind="$frontmatter.grid ? { main: 'tint', format: toCells } : { side: 'tint' }">
    <slot />
  </SlideFrame>
</template>
