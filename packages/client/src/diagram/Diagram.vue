<script setup lang="ts">
import type { ActorName } from '#diagrams/symbols'
import { computed, onMounted, useId, useTemplateRef, watch } from 'vue'
import { findDrawing } from '../drawing-registry.ts'
import { useIsSlideActive, useNav, useSlideContext } from '../slide/client.ts'
import { findOnlyPrintedStep } from '../slide/find-only-printed-step.ts'
import { printClicksBySlide } from '../slide/print-clicks.ts'
import { useCaptions } from '../slide/useCaptions.ts'
import { usePortrait } from '../slide/usePortrait.ts'
import { useSinglePagePrint } from '../slide/useSinglePagePrint.ts'
import { useSlideLinks } from '../slide/useSlideLinks.ts'
import { useSteps } from '../slide/useSteps.ts'
import { listDiagramSteps } from './diagram-steps.ts'
import DiagramCaption from './DiagramCaption.vue'
import DiagramPrintPages from './DiagramPrintPages.vue'
import { highlightNodes } from './highlight-nodes.ts'
import { selectLabels } from './quiz-labels.ts'
import SvgDrawing from './SvgDrawing.vue'
import { useUnfolding } from './useUnfolding.ts'
import './unfolding.css'

const props = defineProps<{
  /** Name of a file in diagrams/, without language or extension. */
  name: string
  /** Node IDs to highlight at each click. Defaults to the steps defined in the diagram. */
  steps?: string[][]
  /** Node IDs that are always highlighted, as on a chapter opener. The diagram then has no clicks. */
  highlight?: string[]
  /** The click at which the steps start. */
  at?: string | number
  /** Shows numbers instead of component names until the next click. */
  numbered?: boolean
  /** The alt text of a `.drawing.svg`. */
  alt?: string
  /** The captions of a `.drawing.svg`, one on each line. */
  captions?: string
}>()

const id = `${useId()}-`
const drawing = findDrawing(props.name)
const written = useCaptions(`Diagram/${props.name}`)
const picture = computed(() => listDiagramSteps(drawing, props, written.value))
const animation = props.steps || props.highlight || props.numbered ? undefined : drawing?.animation
const step = useSteps(Math.max(picture.value.steps.length, animation?.steps.length ?? 0) - 1, props.at)
const findActorLink = useSlideLinks()
const root = useTemplateRef<SVGSVGElement>('root')

const { $frontmatter, $page, $renderContext } = useSlideContext()
const isSinglePagePrint = useSinglePagePrint()
/** The step that a single page prints. Without captions, that is the whole diagram. */
const printedStep = computed(() => {
  const { steps, summary } = picture.value
  if (props.numbered || !steps.some(({ caption }) => caption)) return summary

  // Like the reading view, `keyStep` doesn't count an opening step that has no caption.
  const counted = [...steps.slice(steps[0]!.caption ? 0 : 1), ...(summary ? [summary] : [])]
  const index = findOnlyPrintedStep(counted, $frontmatter.keyStep)
  if (index === undefined) return summary

  // Without its caption, a highlight means nothing in the PDF.
  return counted.slice(0, index + 1).findLast(({ captionParts }) => captionParts?.words) ?? counted[index]
})

// The footer shows the time of that step.
const printedClick = picture.value.steps.findIndex(step => step === printedStep.value)
if (!props.numbered && printedClick >= 0) printClicksBySlide.set($page.value, [printedClick])

const shown = computed(() => {
  const { steps } = picture.value
  return (isSinglePagePrint.value ? printedStep.value : steps[step.value]) ?? steps[0]!
})
const showsNumbers = computed(() => shown.value.frame.labels === 'numbers')
const highlightedIds = computed(() => new Set(shown.value.frame.highlighted))

const content = computed(
  () => drawing && selectLabels(shown.value.frame.labels, drawing.content).replaceAll('{id}', id),
)
const attributes = computed(() =>
  Object.fromEntries(
    Object.entries(drawing?.attributes ?? {}).map(([key, value]) => [key, value.replaceAll('{id}', id)]),
  ),
)
const caption = computed(() => shown.value.captionParts)
const hasCaptions = computed(() => picture.value.steps[0]!.captionParts !== undefined)

const unfoldedClick = computed(() => {
  if (!isSinglePagePrint.value) return step.value
  // Only a captioned step has a page of its own.
  return shown.value.caption && picture.value.steps.includes(shown.value) ? Math.max(0, printedClick) : 'whole'
})
useUnfolding(animation, root, unfoldedClick)

const { isPrintMode } = useNav()
const isActive = useIsSlideActive()
/** On a portrait phone, the caption moves below the slide. */
const isBelow = usePortrait(
  computed(
    () => caption.value !== undefined && !isPrintMode.value && isActive.value && $renderContext.value === 'slide',
  ),
)

function linkActors() {
  for (const anchor of root.value?.querySelectorAll<SVGAElement>('a[data-actor]') ?? []) {
    const target = findActorLink(anchor.dataset.actor as ActorName)
    if (!target) continue
    anchor.setAttribute('href', target.href)
    anchor.addEventListener('click', target.go)
  }
}

function applyHighlight() {
  if (!root.value) return
  highlightNodes(root.value, highlightedIds.value)
  const { steps } = picture.value
  const introduced = steps.slice(0, step.value + 1).flatMap(({ frame }) => frame.highlighted)
  const isComplete = !props.highlight && (isSinglePagePrint.value || props.numbered || steps.length === 1)
  for (const node of root.value.querySelectorAll<SVGElement>('.subtitled'))
    node.classList.toggle('upcoming', !isComplete && !introduced.includes(node.dataset.node!))
}

onMounted(() => {
  linkActors()
  applyHighlight()
})
watch(highlightedIds, applyHighlight)
watch(content, linkActors, { flush: 'post' })

/** In a diagram with steps, no dots flow until one is highlighted. */
const isFlowing = computed(
  () => isActive.value && !isPrintMode.value && (highlightedIds.value.size > 0 || picture.value.steps.length === 1),
)

const classes = computed(() => ({
  'flows': isFlowing.value,
  'numbered': showsNumbers.value,
  'takes-height': hasCaptions.value,
  'unfolds': animation,
  'opener': props.highlight,
}))
</script>

<template>
  <SvgDrawing v-if="drawing?.attributes['data-clicks']" :drawing :alt :captions="captions?.split('\n')" />
  <!-- safe-html: a drawing of our own -->
  <svg v-else-if="drawing" ref="root" v-bind="attributes" :class="classes" v-html="content" />
  <p v-else role="alert" data-slide-error>No drawing named {{ name }}: run <code>npm run diagrams</code></p>
  <Teleport v-if="caption" to="body" :disabled="!isBelow">
    <p class="diagram-caption step-caption" :class="{ 'below view-caption': isBelow }" aria-live="polite">
      <DiagramCaption :caption="caption" />
    </p>
  </Teleport>
  <DiagramPrintPages
    v-if="drawing && hasCaptions && isSinglePagePrint && !printedStep"
    :drawing
    :steps="picture.steps"
  />
</template>
