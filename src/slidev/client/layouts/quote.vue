<script setup lang="ts">
import { formatQuote } from '../../../components/slide/format-quote.ts'
import SlideFrame from '../../../components/slide/SlideFrame.vue'

defineOptions({ inheritAttrs: false })
</script>

<template>
  <SlideFrame layout="quote" surface="tint" :format="formatQuote">
    <slot />
  </SlideFrame>
</template>
