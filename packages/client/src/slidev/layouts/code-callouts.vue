<script setup lang="ts">
import type { VNode } from 'vue'
import type { Callouts } from '../../slide/format-callouts.ts'
import { useSlideContext } from '../../slide/client.ts'
import { formatCallouts } from '../../slide/format-callouts.ts'
import { getRowStyle } from '../../slide/get-row-style.ts'
import SlideFrame from '../../slide/SlideFrame.vue'
import { useSinglePagePrint } from '../../slide/useSinglePagePrint.ts'
import { shareClicks, useSteps } from '../../slide/useSteps.ts'

defineOptions({ inheritAttrs: false })

const { $frontmatter } = useSlideContext()
const isSinglePagePrint = useSinglePagePrint()
const step = useSteps($frontmatter.callouts?.clicks ?? 0, 1)
shareClicks()

/** A page without clicks highlights the lines of all steps. */
function isMarked(clicks: number[]): boolean {
  return isSinglePagePrint.value ? clicks.length > 0 : clicks.includes(step.value)
}

/** Without the compiler's measurements, the list is below the code. */
function getFrame(callouts: Callouts | undefined) {
  if (!callouts) return { layout: 'stack' }

  const panel = { '--panel-width': `${callouts.width}px`, '--panel-height': `${callouts.height}px` }
  return {
    layout: 'code-callouts',
    style: { ...panel, ...getRowStyle($frontmatter.rowHeight) },
    format: (node: VNode) => formatCallouts(node, callouts, isMarked),
  }
}
</script>

<template>
  <SlideFrame v-bind="getFrame($frontmatter.callouts)">
    <slot />
  </SlideFrame>
</template>
