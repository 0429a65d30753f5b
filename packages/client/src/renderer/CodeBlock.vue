<script setup lang="ts">
import { parseRangeString } from '@slidev/parser/utils'
import { useTemplateRef, watchPostEffect } from 'vue'
import { highlightLines } from '../slide/highlight-lines.ts'
import { mergeLineSteps } from '../slide/merge-line-steps.ts'
import { useSinglePagePrint } from '../slide/useSinglePagePrint.ts'
import { useSteps } from '../slide/useSteps.ts'

/** Line numbers and line highlighting, like Slidev's builtin/CodeBlockWrapper.vue. */
const { ranges, startLine } = defineProps<{
  /** The highlighted lines at each click, such as `1,4-6`. */
  ranges: string[]
  /** Shows line numbers from this one. */
  startLine?: number
}>()

const root = useTemplateRef('root')
const isSinglePagePrint = useSinglePagePrint()
const step = useSteps(Math.max(0, ranges.length - 1))

watchPostEffect(() => {
  if (!root.value) return

  const first = startLine ?? 1
  const range = isSinglePagePrint.value ? mergeLineSteps(ranges, root.value, first) : ranges[step.value]
  if (range === undefined) return

  const lines = root.value.querySelectorAll('code > .line')
  const highlighted = new Set(parseRangeString(lines.length + first - 1, range))
  highlightLines(root.value, index => highlighted.has(first + index))
})
</script>

<template>
  <div
    ref="root"
    class="slidev-code-wrapper"
    :class="{ 'slidev-code-line-numbers': startLine !== undefined }"
    :data-line-steps="ranges.length > 1 ? ranges.join('|') : undefined"
    :style="{ 'position': 'relative', '--start': startLine ?? 1 }"
  >
    <slot />
  </div>
</template>
