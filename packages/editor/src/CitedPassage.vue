<script setup lang="ts">
import { computed } from 'vue'
import { translate } from './i18n.ts'
import { deck } from './slidev-client.ts'
import { listSlideWarnings } from './visible-text.ts'

/** For a slide of an outline: all its warnings, and the passage of the article that it cites. */
const { at } = defineProps<{ at: number }>()
const passage = computed(() => deck.value?.citedPassages?.[at] ?? [])
</script>

<template>
  <div class="opened-words">
    <p v-for="warning of listSlideWarnings(at)" :key="warning" class="doubt">
      {{ warning }}
    </p>
    <p class="hint">
      {{ translate(passage.length > 0 ? 'cited-passage' : 'no-cited-passage') }}
    </p>
    <p v-for="(text, i) of passage" :key="i" class="passage" dir="auto">
      {{ text }}
    </p>
  </div>
</template>
