<script setup lang="ts">
import type { DiagramStepCaption } from '../src/components/drawing-registry.ts'
import type { ActorName } from '../src/components/symbols/symbols.ts'
import { computed, onMounted, useId, useTemplateRef, watch } from 'vue'
import DiagramCaption from '../src/components/diagram/DiagramCaption.vue'
import DiagramCaptionsPage from '../src/components/diagram/DiagramCaptionsPage.vue'
import { highlightNodes } from '../src/components/diagram/highlight-nodes.ts'
import { selectLabels } from '../src/components/diagram/quiz-labels.ts'
import { replaceCaptions } from '../src/components/diagram/replace-captions.ts'
import SvgDrawing from '../src/components/diagram/SvgDrawing.vue'
import { useUnfolding } from '../src/components/diagram/useUnfolding.ts'
import { findDrawing } from '../src/components/drawing-registry.ts'
import { useIsSlideActive, useNav, useSlideContext } from '../src/components/slide/client.ts'
import { useCaptions } from '../src/components/slide/useCaptions.ts'
import { usePortrait } from '../src/components/slide/usePortrait.ts'
import { useSinglePagePrint } from '../src/components/slide/useSinglePagePrint.ts'
import { useSlideLinks } from '../src/components/slide/useSlideLinks.ts'
import { useSteps } from '../src/components/slide/useSteps.ts'
import '../src/components/diagram/unfolding.css'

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
}>()

const id = `${useId()}-`
const drawing = findDrawing(props.name)
const steps = props.numbered || props.highlight ? [] : (props.steps ?? drawing?.steps ?? [])
const written = useCaptions(`Diagram/${props.name}`)
const captions = computed(() =>
  props.steps || props.highlight ? undefined : drawing?.captions && replaceCaptions(drawing.captions, written.value),
)
const step = useSteps(props.numbered ? 1 : steps.length, props.at)
const findActorLink = useSlideLinks()
const root = useTemplateRef<SVGSVGElement>('root')
const animation = props.steps || props.highlight || props.numbered ? undefined : drawing?.animation
useUnfolding(animation, root, props.at)

const isSinglePagePrint = useSinglePagePrint()
const showsNumbers = computed(() => props.numbered && step.value === 0 && !isSinglePagePrint.value)
const highlightedIds = computed(
  () => new Set(props.highlight ?? (isSinglePagePrint.value ? [] : steps[step.value - 1])),
)

const content = computed(
  () => drawing && selectLabels(showsNumbers.value ? 'numbers' : 'names', drawing.content).replaceAll('{id}', id),
)
const attributes = computed(() =>
  Object.fromEntries(
    Object.entries(drawing?.attributes ?? {}).map(([key, value]) => [key, value.replaceAll('{id}', id)]),
  ),
)
/** An answer without a question sums up the steps, so print needs no page for their captions. */
const summary = computed(() => (captions.value?.question ? undefined : captions.value?.answer))
const caption = computed((): DiagramStepCaption | undefined => {
  if (!captions.value) return undefined
  const { first = '', steps, question, answer } = captions.value
  if (props.numbered) return { words: (showsNumbers.value ? question : answer) ?? '' }
  if (isSinglePagePrint.value) return { words: summary.value ?? first }
  return step.value === 0 ? { words: first } : steps[step.value - 1]
})

const { $renderContext } = useSlideContext()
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
  const introduced = props.highlight ?? steps.slice(0, step.value).flat()
  const isComplete = !props.highlight && (isSinglePagePrint.value || steps.length === 0)
  for (const node of root.value.querySelectorAll<SVGElement>('.subtitled'))
    node.classList.toggle('upcoming', !isComplete && !introduced.includes(node.dataset.node!))
}

onMounted(() => {
  linkActors()
  applyHighlight()
})
watch(highlightedIds, applyHighlight)
watch(content, linkActors, { flush: 'post' })

const classes = computed(() => ({
  'numbered': showsNumbers.value,
  'takes-height': captions.value,
  'unfolds': animation,
  'opener': props.highlight,
}))
</script>

<template>
  <SvgDrawing v-if="drawing?.attributes['data-clicks']" :drawing :alt />
  <!-- eslint-disable-next-line vue/no-v-html, vue/no-v-text-v-html-on-component -- a drawing of our own -->
  <svg v-else-if="drawing" ref="root" v-bind="attributes" :class="classes" v-html="content" />
  <p v-else role="alert" data-slide-error>No drawing named {{ name }}: run <code>npm run diagrams</code></p>
  <Teleport v-if="caption" to="body" :disabled="!isBelow">
    <p class="diagram-caption step-caption" :class="{ 'below view-caption': isBelow }" aria-live="polite">
      <DiagramCaption :caption="caption" />
    </p>
  </Teleport>
  <DiagramCaptionsPage v-if="captions && isSinglePagePrint && !numbered && !summary" :captions="captions.steps" />
</template>
