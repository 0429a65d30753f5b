<script setup lang="ts">
import SlideEnding from '../../slide/SlideEnding.vue'

defineOptions({ inheritAttrs: false })
</script>

<template>
  <SlideEnding layout="takeaways">
    <slot />
    <template #link>
      <slot name="right" />
    </template>
  </SlideEnding>
</template>
