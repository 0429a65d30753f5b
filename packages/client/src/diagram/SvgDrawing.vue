<script setup lang="ts">
import type { ParsedDrawing } from '../drawing-registry.ts'
import {
  computed,
  inject,
  nextTick,
  onBeforeUnmount,
  onMounted,
  shallowRef,
  useId,
  useTemplateRef,
  watchPostEffect,
} from 'vue'
import { listPrintedSteps } from '../picture-steps.ts'
import { useSlideContext } from '../slide/client.ts'
import { findOnlyPrintedStep } from '../slide/find-only-printed-step.ts'
import { showPrintedLines } from '../slide/line-steps.ts'
import { printClicksBySlide, PRINTS_VERSIONS_KEY } from '../slide/print-clicks.ts'
import SlideFooter from '../slide/SlideFooter.vue'
import { useSinglePagePrint } from '../slide/useSinglePagePrint.ts'
import { useSlidevElements } from '../slide/useSlidevElements.ts'
import { useClicks } from '../slide/useSteps.ts'
import { scopeClonedDrawings, scopeDrawingIds } from './drawing-ids.ts'
import { listDrawingSteps, showDrawingState } from './drawing-states.ts'
import { useStepDirection } from './useStepDirection.ts'

/** A compiled `.drawing.svg`, revealed click by click. */
const props = defineProps<{ drawing: ParsedDrawing; alt?: string; captions?: string[] }>()

const { $frontmatter, $page, $renderContext } = useSlideContext()
const { printed, slide } = useSlidevElements()
const isSinglePagePrint = useSinglePagePrint()
const printsVersions = inject(PRINTS_VERSIONS_KEY, undefined)
const root = useTemplateRef<SVGSVGElement>('root')

const markup = scopeDrawingIds(props.drawing.content, useId())
const steps = computed(() => listDrawingSteps(props.drawing, props.captions, printsVersions))
const onlyStep = findOnlyPrintedStep(steps.value, $frontmatter.keyStep)
const staticClicks = onlyStep === undefined ? listPrintedSteps(steps.value).map(({ frame }) => frame) : [onlyStep]
const { step, firstClick } = useClicks(steps.value.length - 1)
/** Stepped code above the drawing has the slide's first clicks. */
const pageClicks = computed(() => staticClicks.map(click => firstClick.value + click - 1))
const direction = useStepDirection(step)

const shown = computed(() => {
  if (isSinglePagePrint.value) return steps.value[staticClicks[0]!]!
  return steps.value.at($renderContext.value === 'overview' ? -1 : step.value)!
})
/** The PowerPoint export animates the parts from `data-first-click` on. An HTML file prints a `data-printed` step. */
const svgAttributes = computed(() => ({
  ...props.drawing.attributes,
  'data-first-click': firstClick.value,
  'data-printed': (shown.value.isPrinted && shown.value !== steps.value.at(-1)) || undefined,
  'data-stepping': direction.value,
}))

watchPostEffect(() => root.value && showDrawingState(root.value, shown.value.frame))

const extraPages = shallowRef<Element[]>([])

/** The code beside a drawing may have more steps. The drawing's last page stands for the last of them. */
function showCode(page: Element, click: number): void {
  showPrintedLines(page, click === steps.value.length - 1 ? Infinity : click)
}

/** Copies the printed page, whatever its layout, with the drawing at another click and without the footer. */
function copyPage(page: Element, click: number): Element {
  const index = [...page.querySelectorAll('.svg-drawing')].indexOf(root.value!)
  const copy = page.cloneNode(true) as Element
  const svg = copy.querySelectorAll<SVGSVGElement>('.svg-drawing')[index]!

  copy.id = `${page.id}-drawing-${index}-${click}`
  scopeClonedDrawings([copy], `page-${index}-${click}`)
  showDrawingState(svg, click)
  if (props.captions) svg.nextElementSibling!.textContent = steps.value[click]!.caption ?? ''
  showCode(copy, click)
  copy.querySelector('.slide-footer')?.remove()
  return copy
}

onMounted(async () => {
  // The slide shows the blocks after a pause once its clicks are registered.
  await nextTick()
  const page = root.value?.closest(printed)
  if (!page || !isSinglePagePrint.value) return

  showCode(page, staticClicks[0]!)
  if (staticClicks[0] === steps.value.length - 1) return

  printClicksBySlide.set($page.value, pageClicks.value)
  extraPages.value = staticClicks.slice(1).map(click => copyPage(page, click))
  page.after(...extraPages.value)
})

onBeforeUnmount(() => {
  if (extraPages.value.length > 0) printClicksBySlide.delete($page.value)
  extraPages.value.forEach(page => page.remove())
})
</script>

<template>
  <!-- safe-html: rebuilt from an allowlist -->
  <svg ref="root" v-bind="svgAttributes" role="group" :aria-label="alt" v-html="markup" />
  <p v-if="captions" class="diagram-caption step-caption" aria-live="polite">{{ shown.caption }}</p>
  <Teleport v-for="(page, index) of extraPages" :key="page.id" :to="page.querySelector(slide)">
    <SlideFooter :clicks="pageClicks[index + 1]" />
  </Teleport>
</template>
