<script setup lang="ts">
import { formatItems } from '../../slide/format-items.ts'
import SlideFrame from '../../slide/SlideFrame.vue'

defineOptions({ inheritAttrs: false })
</script>

<template>
  <SlideFrame layout="timeline" :format="formatItems">
    <slot />
  </SlideFrame>
</template>
