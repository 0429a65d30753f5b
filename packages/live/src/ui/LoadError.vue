<script setup lang="ts">
import type { FormatMessage } from './i18n.ts'

/** Shown when the cluster can't be loaded. It offers a reload because browsers cache a failed module import. */
defineProps<{ t: FormatMessage }>()

const reload = () => location.reload()
</script>

<template>
  <div class="load-error" role="alert">
    <p>{{ t('load-failed') }}</p>
    <button type="button" @click="reload">
      {{ t('reload') }}
    </button>
  </div>
</template>

<style scoped>
.load-error {
  box-sizing: border-box;
  padding: 24px;
  background: var(--paper);
  color: var(--ink);
  font: 400 20px/28px var(--font-sans);
  text-align: center;
}

/* The stage keeps its size, so the command line stays in place. */
.over-stage:not(.tall > *) {
  position: relative;
  z-index: 3;
  height: 150px;
  margin-bottom: -150px;
}

p {
  margin: 0 0 12px;
}

button {
  min-height: 44px;
  padding: 6px 18px;
  border: 1.5px solid var(--ink);
  border-radius: var(--radius);
  background: var(--paper);
  color: inherit;
  font: 620 17px/1.25 var(--font-sans);
  cursor: pointer;
}
</style>
