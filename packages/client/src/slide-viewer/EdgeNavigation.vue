<script setup lang="ts">
import { useNav } from '@slidev/client'
import { computed, onMounted, onUnmounted } from 'vue'
import { useMessages } from '../slide/useMessages.ts'
import { useSlidevElements } from '../slide/useSlidevElements.ts'
import { handleGestures } from './gestures.ts'

/** Previous and next buttons in the slide's margins, for mouse users. Hidden in full screen. */
const t = useMessages('reader.navigation')

const { hasNext, hasPrev, isPlaying, isPresenter, isPrintMode, next, prev } = useNav()
const { canvas } = useSlidevElements()
const isReading = computed(() => isPlaying.value && !isPresenter.value && !isPrintMode.value)

const unmountController = new AbortController()
onMounted(() =>
  handleGestures(
    `${canvas} .slidev-layout, .view-caption.below`,
    () => isReading.value && void next(),
    unmountController.signal,
  ),
)
onUnmounted(() => unmountController.abort())
</script>

<template>
  <Teleport to="body">
    <nav v-if="isReading" class="reader-edges" :aria-label="t('label')">
      <button
        type="button"
        :aria-label="t('previous')"
        :title="`${t('previous')} (←)`"
        :disabled="!hasPrev"
        @click="prev()"
      >
        <svg viewBox="0 0 24 24" aria-hidden="true"><path d="M15 5l-7 7 7 7" /></svg>
      </button>
      <button type="button" :aria-label="t('next')" :title="`${t('next')} (→)`" :disabled="!hasNext" @click="next()">
        <svg viewBox="0 0 24 24" aria-hidden="true"><path d="M9 5l7 7-7 7" /></svg>
      </button>
    </nav>
  </Teleport>
</template>

<style>
.reader-edges button {
  position: fixed;
  z-index: 2;
  top: calc(50% - 48px + var(--site-header, 0px) / 2);
  left: 0;
  display: grid;
  place-items: center;
  /* No wider than the slide's margin, also beside the article. */
  width: min(44px, (100vw - var(--article-width, 0px)) * 0.044);
  height: 96px;
  padding: 0;
  border: 0;
  border-radius: var(--radius);
  background: none;
  color: var(--slidev-controls-foreground);
  cursor: pointer;
}

.reader-edges button:last-child {
  right: var(--article-width, 0);
  left: auto;
}

.reader-edges button:is(:hover, :focus-visible) {
  background: var(--raised);
  color: var(--ink);
}

.reader-edges button:disabled {
  visibility: hidden;
}

.reader-edges svg {
  width: 24px;
  fill: none;
  stroke: currentColor;
  stroke-linecap: round;
  stroke-linejoin: round;
  stroke-width: 2;
}

@media (hover: none) and (pointer: coarse), (display-mode: fullscreen) {
  .reader-edges {
    display: none;
  }
}
</style>
