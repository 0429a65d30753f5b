<script setup lang="ts">
import SlideFrame from '../../slide/SlideFrame.vue'

defineOptions({ inheritAttrs: false })
</script>

<template>
  <SlideFrame layout="photo-half" side="paper">
    <slot />
    <template v-if="$slots.picture" #aside>
      <slot name="picture" />
    </template>
  </SlideFrame>
</template>
