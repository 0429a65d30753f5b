<script setup lang="ts">
import type { Drawing } from './draw/drawing.ts'
import type { WayTo } from './motion.ts'
import type { PlayerWords } from './playerWords.ts'
import { computed, onMounted, onUnmounted, reactive, ref, useTemplateRef } from 'vue'
import { CaptionText } from '../scene/CaptionText.ts'
import { usePlayback } from '../scene/usePlayback.ts'
import { offerPlayer } from '../slide/livePlayer.ts'
import BoardControls from './BoardControls.vue'
import { BoardPicture } from './BoardPicture.ts'
import { positionOf } from './playerWords.ts'
import { usePortrait } from './usePortrait.ts'
import './board.css'

/**
 * Shows one step of a film on the board with its caption, and the way there.
 * It knows drawings, and nothing of slides or of where they come from.
 */
const props = defineProps<{
  drawings: readonly Drawing[]
  words: PlayerWords
  step: number
  /** Whether this is the scene that people look at: it may move, speak to a screen reader and be played. */
  live?: boolean
  controls?: boolean
  /** On paper a step says which of how many it is. */
  paper?: boolean
  language?: string
  /** Steps that have a cluster of their own, where steps can be taken over. */
  running?: readonly (string | null)[]
}>()
const emit = defineEmits<{ go: [step: number], take: [] }>()

const count = computed(() => props.drawings.length)
const drawing = computed(() => props.drawings[Math.min(props.step, count.value - 1)]!)
const caption = computed(() => drawing.value.caption)

const player = reactive({
  ...usePlayback(
    computed(() => props.live),
    computed(() => ({ step: props.step, caption: caption.value })),
    next,
    restart,
  ),
  take: computed(() => props.running ? () => emit('take') : undefined),
})
offerPlayer(player, computed(() => props.controls))

function next() {
  emit('go', props.step + 1)
  return props.step + 2 < count.value
}

/** Played at the end, a scene begins again. */
function restart() {
  const isEnd = props.step >= count.value - 1
  if (isEnd)
    emit('go', 0)
  return isEnd
}

function go(step: number) {
  player.playing = false
  emit('go', Math.min(Math.max(step, 0), count.value - 1))
}

const still = typeof matchMedia === 'function' ? matchMedia('(prefers-reduced-motion: reduce)') : undefined
const wayTo: WayTo = (now, before) =>
  props.live && !still?.matches && now.index === before.index + 1 ? 'messages' : undefined

/** Who presents clicks: the controls come when the pointer moves, and go again. */
const isPointing = ref(false)
let rest: ReturnType<typeof setTimeout> | undefined
function point() {
  isPointing.value = true
  clearTimeout(rest)
  rest = setTimeout(() => isPointing.value = false, 2500)
}
onMounted(() => document.addEventListener('pointermove', point, { passive: true }))
onUnmounted(() => {
  document.removeEventListener('pointermove', point)
  clearTimeout(rest)
})

const [board, captionElement] = [
  useTemplateRef<{ again: (slowness: number) => void }>('board'),
  useTemplateRef<HTMLElement>('caption-element'),
]

/** The words come when all has moved: before, they would tell the end of it. */
function speakAfter(time: number) {
  const appear = 250
  if (time > 0)
    captionElement.value?.animate({ opacity: [0, 0, 1], offset: [0, time / (time + appear), 1] }, time + appear)
}

/** `a` plays the last step again, slowly, here and in the room (slidev/talk/room.ts). */
const again = () => props.live && board.value?.again(3)
onMounted(() => window.addEventListener('podium:again', again))
onUnmounted(() => window.removeEventListener('podium:again', again))

const isBelow = usePortrait(computed(() => props.live && props.controls), captionElement)
</script>

<template>
  <figure class="scene board-scene" :data-step="drawing.index">
    <BoardPicture
      ref="board" :drawing="drawing" :film="live ? drawings : undefined" :way-to="wayTo" @moves="speakAfter"
    />
    <i
      v-if="player.waiting" :key="player.waiting.number" class="waiting"
      :style="{ animationDuration: `${player.waiting.time}ms` }" aria-hidden="true"
    />
    <Teleport to="body" :disabled="!isBelow">
      <figcaption
        ref="caption-element" class="board-caption" :class="{ below: isBelow }" :aria-live="live ? 'polite' : undefined"
        :aria-atomic="live ? 'true' : undefined"
      >
        <CaptionText :text="caption" />
        <slot v-if="isBelow" />
      </figcaption>
    </Teleport>
    <div v-if="paper" class="board-foot">
      {{ positionOf(words, drawing.index, count) }}
    </div>
    <BoardControls
      v-if="controls" :class="{ quiet: !isPointing && !player.playing }" :step="drawing.index" :count="count"
      :playing="player.playing" :speed="player.speed" :words="words" :runs="player.take !== undefined" @go="go"
      @play="player.toggle" @speed="player.nextSpeed" @take="emit('take')"
    />
  </figure>
</template>
