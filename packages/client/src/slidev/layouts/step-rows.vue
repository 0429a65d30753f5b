<script setup lang="ts">
import { formatItems } from '../../slide/format-items.ts'
import SlideFrame from '../../slide/SlideFrame.vue'

defineOptions({ inheritAttrs: false })
</script>

<template>
  <SlideFrame layout="step-rows" side="tint" :format="node => formatItems(node, { hasNumbers: true, hasNames: false })">
    <slot />
  </SlideFrame>
</template>
