<script setup lang="ts">
import { formatItems } from '../../slide/format-items.ts'
import SlideFrame from '../../slide/SlideFrame.vue'

defineOptions({ inheritAttrs: false })
</script>

<template>
  <SlideFrame layout="steps" main="tint" :format="node => formatItems(node, { hasNumbers: true })">
    <slot />
  </SlideFrame>
</template>
