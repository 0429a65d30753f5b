<script setup lang="ts">
import SlideFrame from '../../slide/SlideFrame.vue'

/** A released name. A hand-written slide isn’t measured, so it gets the layout that holds the most. */
defineOptions({ inheritAttrs: false })
</script>

<template>
  <SlideFrame :layout="$slots.picture ? 'picture-text' : 'stack'">
    <slot />
    <template v-if="$slots.picture" #aside>
      <slot name="picture" />
    </template>
  </SlideFrame>
</template>
