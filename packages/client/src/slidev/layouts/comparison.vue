<script setup lang="ts">
import type { FunctionalComponent, VNode } from 'vue'
import { computed } from 'vue'
import { preventHyphenBreaks } from '../../locales/prevent-hyphen-breaks.ts'
import { useSlideContext } from '../../slide/client.ts'
import SlideFrame from '../../slide/SlideFrame.vue'

defineOptions({ inheritAttrs: false })

const slots = defineSlots<{ default?: () => VNode[]; left?: () => VNode[]; right?: () => VNode[] }>()

const { $frontmatter } = useSlideContext()
/** Marks the wrong side with a cross and the right side with a tick. Other comparisons are neutral. */
const isWrongRight = computed(() => $frontmatter.kind === 'wrong-right')

const Left: FunctionalComponent = () => slots.left?.().map(preventHyphenBreaks)
const Right: FunctionalComponent = () => slots.right?.().map(preventHyphenBreaks)
</script>

<template>
  <SlideFrame layout="comparison">
    <slot />
    <template #aside>
      <section class="side left" :class="{ wrong: isWrongRight }">
        <svg v-if="isWrongRight" class="verdict" viewBox="0 0 24 24" aria-hidden="true">
          <path d="M5 5l14 14M19 5L5 19" />
        </svg>
        <Left />
      </section>
      <section class="side right" :class="{ sound: isWrongRight }">
        <svg v-if="isWrongRight" class="verdict" viewBox="0 0 24 24" aria-hidden="true">
          <path d="M4 13l5.5 5.5L20 6.5" />
        </svg>
        <Right />
      </section>
    </template>
  </SlideFrame>
</template>
