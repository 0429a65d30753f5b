<script setup lang="ts">
import { getDeckLanguage } from '../../packages/client/src/slide/deck-language.ts'
import SteppedIllustration from '../../packages/scenes/src/illustration/SteppedIllustration.vue'
import { drawFrenchMarket } from '../../talk/components/illustrations/french-market.ts'
import { drawThenAndNow } from '../../talk/components/illustrations/then-and-now.ts'

/**
 * The original article's two cases, and who owns each product today.
 * @deprecated Use `BareMetal`.
 */
defineProps<{
  /** `market` draws the products on their machines, instead of a table of their owners. */
  view?: 'market'
}>()
</script>

<template>
  <SteppedIllustration
    v-if="view === 'market'"
    name="ThenAndNow/market"
    :frames="drawFrenchMarket(getDeckLanguage())"
  />
  <SteppedIllustration v-else name="ThenAndNow" :frames="drawThenAndNow(getDeckLanguage())" />
</template>
