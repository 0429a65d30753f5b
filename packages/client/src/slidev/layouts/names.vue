<script setup lang="ts">
import SlideFrame from '../../slide/SlideFrame.vue'

/** A released name. A hand-written slide isn’t measured, so it gets the layout that holds the most. */
defineOptions({ inheritAttrs: false })
</script>

<template>
  <SlideFrame layout="bullets">
    <slot />
  </SlideFrame>
</template>
