<script setup lang="ts">
import { useTemplateRef } from 'vue'
import { SCENE_SIZE } from '../draw/view-size.ts'
import { useFitScale } from './useFitScale.ts'

/** Shrinks a scene to the room that its page's title leaves. */
const zoom = useFitScale(useTemplateRef('box'), SCENE_SIZE)
</script>

<template>
  <div ref="box" :style="{ height: `${SCENE_SIZE.height}px`, minHeight: 0 }">
    <div :style="{ zoom }">
      <slot />
    </div>
  </div>
</template>
