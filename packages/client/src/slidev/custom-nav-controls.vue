<script setup lang="ts">
import { useOtherLanguages } from '../slide-viewer/useOtherLanguages.ts'
import { useMessages } from '../slide/useMessages.ts'

const translations = useOtherLanguages()
/** Set only in a built site. */
const readingViewUrl: string | undefined = import.meta.env.VITE_PODIUM_READ
const t = useMessages('slide.controls')
</script>

<template>
  <a
    v-if="readingViewUrl"
    class="slidev-icon-btn"
    :href="readingViewUrl"
    :title="t('read-article')"
    :aria-label="t('read-article')"
  >
    <svg
      viewBox="0 0 24 24"
      width="24"
      height="24"
      fill="none"
      stroke="currentColor"
      stroke-width="2"
      stroke-linecap="round"
      aria-hidden="true"
    >
      <path d="M5 6h14M5 12h14M5 18h9" />
    </svg>
  </a>
  <a
    v-for="other of translations"
    :key="other.language"
    class="slidev-icon-btn nav-language"
    :href="other.href"
    :hreflang="other.language"
    :lang="other.language"
    :title="other.name"
    >{{ other.language }}</a
  >
</template>
