<script setup lang="ts">
import SlideFrame from '../../slide/SlideFrame.vue'

defineOptions({ inheritAttrs: false })
</script>

<template>
  <SlideFrame layout="code-drawing">
    <slot />
  </SlideFrame>
</template>
