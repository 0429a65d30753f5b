<script setup lang="ts">
import { useSlideContext } from '../../slide/client.ts'
import SlideFrame from '../../slide/SlideFrame.vue'

defineOptions({ inheritAttrs: false })

const { $frontmatter } = useSlideContext()
</script>

<template>
  <SlideFrame layout="tall-code" side="paper" :main="$frontmatter.cellOutput ? 'paper' : 'panel'">
    <template v-if="$frontmatter.codeFile" #label>
      <p class="code-file">{{ $frontmatter.codeFile }}</p>
    </template>
    <slot />
  </SlideFrame>
</template>
