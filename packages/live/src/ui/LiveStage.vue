<script setup lang="ts">
import type { TransitionSelector } from '#scenes/animation'
import type { StepDrawing } from '#scenes/shapes'
import type { FormatMessage } from './i18n.ts'
import type { LiveView } from './protocol.ts'
import { computed, nextTick, onMounted, ref, useTemplateRef, watch } from 'vue'
import { ClusterView } from '#scenes/cluster-view'
import '../../../scenes/src/player/cluster-view.css'
import './live.css'

/** Draws a running cluster and animates its changes. Overlay controls go in the slot. */
const props = defineProps<{
  view: LiveView | undefined
  /** The scene's drawing. It is shown first, so that elements animate from their old positions. */
  initialDrawing?: StepDrawing | undefined
  isTall?: boolean
  /** Height in px taken by the terminal below. */
  reservedHeight?: number
  t: FormatMessage
}>()

const showsInitialDrawing = ref(props.initialDrawing !== undefined)
onMounted(() => (showsInitialDrawing.value = false))
const drawing = computed(() =>
  showsInitialDrawing.value ? props.initialDrawing : (props.view?.drawing ?? props.initialDrawing),
)
const reducedMotion = matchMedia('(prefers-reduced-motion: reduce)')
/** Animates positions if anything moved; otherwise plays the messages one by one. */
const selectTransition: TransitionSelector = (now, before) => {
  if (reducedMotion.matches) return undefined
  const old = new Map(before.parts.map(part => [part.id, part]))
  const hasMoved = now.parts.some(({ id, x, y }) => old.has(id) && (old.get(id)!.x !== x || old.get(id)!.y !== y))
  return hasMoved || before === props.initialDrawing ? 'places' : props.view?.pace === 1 ? 'messages' : undefined
}

const stage = useTemplateRef('stage')
/** Scrolls to the change if the view is wider than the page. */
watch(
  () => props.view?.changed,
  async changed => {
    await nextTick()
    const part = props.view?.drawing.parts.find(({ id }) => id === changed?.[0])
    const box = stage.value
    if (part && box && (part.x < box.scrollLeft || part.x + part.w > box.scrollLeft + box.clientWidth))
      box.scrollTo({ left: part.x - box.clientWidth / 2, behavior: 'smooth' })
  },
)

const style = computed(() => {
  if (props.isTall) return props.view && { height: `${props.view.size.height}px` }
  return props.reservedHeight ? { transform: `scale(${Math.max(0.4, 1 - props.reservedHeight / 366)})` } : undefined
})
</script>

<template>
  <div ref="stage" class="live-stage" :style="style">
    <ClusterView
      v-if="drawing"
      :drawing="drawing"
      :way-to="selectTransition"
      :aria-label="drawing.altText || drawing.caption || t('cluster-view')"
    />
    <slot />
  </div>
</template>
