<script setup lang="ts">
import { useSlideContext } from '../../slide/client.ts'
import { formatQuote } from '../../slide/format-quote.ts'
import SlideFrame from '../../slide/SlideFrame.vue'

defineOptions({ inheritAttrs: false })

const { $frontmatter } = useSlideContext()
</script>

<template>
  <SlideFrame layout="quote" surface="tint" :class="$frontmatter.kind" :format="formatQuote">
    <slot />
  </SlideFrame>
</template>
