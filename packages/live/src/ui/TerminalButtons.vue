<script setup lang="ts">
import type { FormatMessage } from './i18n.ts'

/** The buttons in the terminal's corners: scrollback, collapse and Ctrl+C. */
defineProps<{ hasScrollback: boolean; canCollapse: boolean; isRunning: boolean; t: FormatMessage }>()
const emit = defineEmits<{ interrupt: [] }>()
const isOpen = defineModel<boolean>('isOpen', { required: true })
const showsScrollback = defineModel<boolean>('showsScrollback', { required: true })
</script>

<template>
  <button
    v-if="hasScrollback && !isRunning"
    class="fold scrollback"
    type="button"
    :aria-label="t('scrollback')"
    :title="t('scrollback')"
    :aria-pressed="showsScrollback"
    @click.stop="showsScrollback = !showsScrollback"
  >
    <svg viewBox="0 0 16 16" aria-hidden="true"><path d="M2 3h12M2 8h12M2 13h7" /></svg>
  </button>
  <button
    v-if="canCollapse"
    class="fold"
    type="button"
    :aria-label="t(isOpen ? 'collapse' : 'expand')"
    :title="t(isOpen ? 'collapse' : 'expand')"
    :aria-expanded="isOpen"
    @click.stop="isOpen = !isOpen"
  >
    <svg viewBox="0 0 16 16" aria-hidden="true"><path :d="isOpen ? 'M3 6l5 5 5-5' : 'M3 10l5-5 5 5'" /></svg>
  </button>
  <button
    v-if="isRunning"
    class="interrupt"
    type="button"
    :aria-label="t('interrupt')"
    :title="t('interrupt')"
    @click="emit('interrupt')"
  >
    ^C
  </button>
</template>

<style scoped>
button {
  position: absolute;
  right: 6px;
  bottom: 3px;
  padding: 0 8px;
  border: 0;
  border-radius: 4px;
  background: #f4f3ef;
  color: var(--shell);
  font: inherit;
  cursor: pointer;
}

/* Delayed, because most commands finish before anyone could interrupt them. */
.interrupt {
  animation: appear 0s 500ms backwards;
}

.fold {
  top: 3px;
  bottom: auto;
  padding: 3px;
  background: var(--shell);
  color: inherit;
}

.scrollback {
  top: auto;
  bottom: 3px;
}

.fold svg {
  display: block;
  width: 16px;
  height: 16px;
  fill: none;
  stroke: currentColor;
  stroke-width: 2;
}

@keyframes appear {
  from {
    visibility: hidden;
  }
}

button:focus-visible {
  outline: 2.5px solid #ffd27a;
}

.tall .scrollback {
  bottom: 56px;
}

.tall button {
  min-width: 44px;
  height: 44px;
}
</style>
