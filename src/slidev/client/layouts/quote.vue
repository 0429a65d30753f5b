<script setup lang="ts">
import { useSlideContext } from '../../../components/slide/client.ts'
import { formatQuote } from '../../../components/slide/format-quote.ts'
import SlideFrame from '../../../components/slide/SlideFrame.vue'

defineOptions({ inheritAttrs: false })

const { $frontmatter } = useSlideContext()
</script>

<template>
  <SlideFrame layout="quote" surface="tint" :class="$frontmatter.kind" :format="formatQuote">
    <slot />
  </SlideFrame>
</template>
