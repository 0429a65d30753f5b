<script setup lang="ts">
import SlideFrame from '../../../components/slide/SlideFrame.vue'

defineOptions({ inheritAttrs: false })
</script>

<template>
  <SlideFrame layout="code-pair">
    <slot />
  </SlideFrame>
</template>
