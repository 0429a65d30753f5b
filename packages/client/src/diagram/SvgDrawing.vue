<script setup lang="ts">
import type { ParsedDrawing } from '../drawing-registry.ts'
import { computed, mergeProps, nextTick, onBeforeUnmount, onMounted, shallowRef, useTemplateRef } from 'vue'
import { listPrintedSteps } from '../picture-steps.ts'
import { useNav, useSlideContext } from '../slide/client.ts'
import { findOnlyPrintedStep } from '../slide/find-only-printed-step.ts'
import { highlightLines } from '../slide/highlight-lines.ts'
import { printClicksBySlide } from '../slide/print-clicks.ts'
import SlideFooter from '../slide/SlideFooter.vue'
import { useSinglePagePrint } from '../slide/useSinglePagePrint.ts'
import { useSlidevElements } from '../slide/useSlidevElements.ts'
import { useClicks } from '../slide/useSteps.ts'
import { listDrawingSteps, renderDrawingState } from './drawing-states.ts'

/** A compiled `.drawing.svg`, revealed click by click. */
const props = defineProps<{ drawing: ParsedDrawing; alt?: string; captions?: string[] }>()

const { $frontmatter, $page, $renderContext } = useSlideContext()
const { isPrintMode } = useNav()
const { printed, slide } = useSlidevElements()
const isSinglePagePrint = useSinglePagePrint()
const root = useTemplateRef<SVGSVGElement>('root')

const { attributes, content } = props.drawing
const steps = computed(() => listDrawingSteps(props.drawing, props.captions))
const onlyStep = findOnlyPrintedStep(steps.value, $frontmatter.keyStep)
const staticClicks = onlyStep === undefined ? listPrintedSteps(steps.value).map(({ frame }) => frame) : [onlyStep]
const { step, firstClick } = useClicks(steps.value.length - 1)

const isLive = computed(() => !isPrintMode.value && $renderContext.value === 'slide')
const shown = computed(() => {
  if (isSinglePagePrint.value) return steps.value[staticClicks[0]!]!
  return steps.value.at($renderContext.value === 'overview' ? -1 : step.value)!
})
const markup = computed(() => renderDrawingState(content, shown.value.frame))
/** The PowerPoint export animates the parts from `data-first-click` on. */
const svgAttributes = computed(() =>
  mergeProps(attributes, { 'class': { 'is-live': isLive.value }, 'data-first-click': firstClick.value }),
)

const extraPages = shallowRef<Element[]>([])

/** Gives the code beside a printed drawing the highlight of the same click, instead of those of all clicks. */
function syncHighlight(page: Element, click: number): void {
  const lines: number[] | undefined = $frontmatter.highlights?.[click] ?? $frontmatter.highlights?.at(-1)
  if (lines) highlightLines(page, index => lines.includes(index))
}

/** Copies the printed page, whatever its layout, with the drawing at another click and without the footer. */
function copyPage(page: Element, click: number): Element {
  const index = [...page.querySelectorAll('svg')].indexOf(root.value!)
  const copy = page.cloneNode(true) as Element
  const svg = copy.querySelectorAll('svg')[index]!

  copy.id = `${page.id}-drawing-${index}-${click}`
  svg.innerHTML = renderDrawingState(content, click)
  if (props.captions) svg.nextElementSibling!.textContent = steps.value[click]!.caption ?? ''
  syncHighlight(copy, click === staticClicks.at(-1) ? Infinity : click)
  copy.querySelector('.slide-footer')?.remove()
  return copy
}

onMounted(async () => {
  // The slide shows the blocks after a pause once its clicks are registered.
  await nextTick()
  const page = root.value?.closest(printed)
  if (!page || !isSinglePagePrint.value || staticClicks[0] === steps.value.length - 1) return

  printClicksBySlide.set($page.value, staticClicks)
  extraPages.value = staticClicks.slice(1).map(click => copyPage(page, click))
  syncHighlight(page, staticClicks[0]!)
  page.after(...extraPages.value)
})

onBeforeUnmount(() => {
  if (extraPages.value.length > 0) printClicksBySlide.delete($page.value)
  extraPages.value.forEach(page => page.remove())
})
</script>

<template>
  <!-- eslint-disable-next-line vue/no-v-html, vue/no-v-text-v-html-on-component -- rebuilt from an allowlist -->
  <svg ref="root" v-bind="svgAttributes" role="group" :aria-label="alt" v-html="markup" />
  <p v-if="captions" class="diagram-caption step-caption" aria-live="polite">{{ shown.caption }}</p>
  <Teleport v-for="(page, index) of extraPages" :key="page.id" :to="page.querySelector(slide)">
    <SlideFooter :clicks="staticClicks[index + 1]" />
  </Teleport>
</template>
