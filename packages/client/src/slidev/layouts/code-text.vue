<script setup lang="ts">
import SlideFrame from '../../slide/SlideFrame.vue'

/** A released name. A hand-written slide isn’t measured, so its title stays at the top. */
defineOptions({ inheritAttrs: false })
</script>

<template>
  <SlideFrame layout="picture-text">
    <slot />
    <template #aside>
      <slot name="code" />
      <slot name="picture" />
    </template>
  </SlideFrame>
</template>
