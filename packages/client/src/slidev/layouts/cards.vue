<script setup lang="ts">
import type { VNode } from 'vue'
import { useSlideContext } from '../../slide/client.ts'
import { countItems, formatItems } from '../../slide/format-items.ts'
import SlideFrame from '../../slide/SlideFrame.vue'

defineOptions({ inheritAttrs: false })

const slots = defineSlots<{ default?: () => VNode[] }>()
const { $frontmatter } = useSlideContext()

/** By number of cards. More than three are plain. */
const SURFACES: Record<number, string[]> = { 2: ['on-panel', 'on-field'], 3: ['on-field', 'on-field', 'on-field'] }

function getFrame(count: number) {
  // Two cards reach the bottom edge, unless a closing line is below them.
  const footer: ['panel', 'field'] | undefined = count === 2 && !$frontmatter.closing ? ['panel', 'field'] : undefined
  return {
    class: count === 2 ? 'two' : count === 3 ? 'three' : 'many',
    format: (node: VNode) => formatItems(node, { surfaces: SURFACES[count] }),
    footer,
  }
}
</script>

<template>
  <SlideFrame layout="cards" v-bind="getFrame(countItems(slots.default?.()))">
    <slot />
  </SlideFrame>
</template>
