<script setup lang="ts">
import { useViewportFit } from './useViewportFit.ts'

/** A full-screen page for the cluster in portrait layout. It covers the slide, if there is one. */
defineProps<{ heading: string }>()

const { zoom } = useViewportFit()
</script>

<template>
  <Teleport to="body">
    <main class="phone-cluster" :style="{ zoom }">
      <slot name="heading">
        <h1 v-if="heading">
          {{ heading }}
        </h1>
      </slot>
      <slot />
    </main>
  </Teleport>
</template>

<style scoped>
.phone-cluster {
  position: fixed;
  z-index: 30;
  inset: 0;
  box-sizing: border-box;
  width: auto;
  margin: 0;
  overflow: hidden auto;
  padding: 12px 12px 0;
  background: var(--paper);
  color: var(--ink);
  font-family: var(--font-sans);
  overscroll-behavior: contain;
}

h1 {
  margin: 0 0 12px;
  font-size: 24px;
  font-weight: 680;
  letter-spacing: -0.02em;
}
</style>
