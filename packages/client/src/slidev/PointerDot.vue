<script setup lang="ts">
import { sharedState, useNav } from '@slidev/client'

const { isPlaying } = useNav()
</script>

<template>
  <!-- Each move creates a new dot, which fades when the pointer stops. -->
  <div
    v-if="isPlaying && sharedState.cursor?.style === 'cursor'"
    :key="`${sharedState.cursor.x},${sharedState.cursor.y}`"
    class="pointer-dot"
    :style="{ left: `${sharedState.cursor.x}%`, top: `${sharedState.cursor.y}%` }"
  />
</template>
