<script setup lang="ts">
import { useSlideContext } from '../../slide/client.ts'
import SlideCredit from '../../slide/SlideCredit.vue'
import SlideEnding from '../../slide/SlideEnding.vue'
import SlideFrame from '../../slide/SlideFrame.vue'
import { wrapSentences } from '../../slide/split-title.ts'

defineOptions({ inheritAttrs: false })

const { $frontmatter } = useSlideContext()
</script>

<template>
  <SlideFrame v-if="$frontmatter.framed" layout="picture" :format-title="wrapSentences" has-question-band>
    <slot />
    <template #aside>
      <slot name="picture" />
    </template>
  </SlideFrame>
  <div v-else-if="$slots.picture" class="slidev-layout podium end illustrated">
    <slot name="picture" />
    <div class="end-text">
      <slot />
    </div>
    <SlideCredit />
  </div>
  <SlideEnding v-else layout="end">
    <slot />
    <template #link>
      <slot name="right" />
    </template>
  </SlideEnding>
</template>
