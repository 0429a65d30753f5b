<script setup lang="ts">
import type { FormatMessage } from './i18n.ts'
import type { LiveView } from './protocol.ts'
import { computed, ref, useTemplateRef, watch } from 'vue'

/** The elapsed time and a slider with one mark per action. Drag, click or use the keyboard to seek. */
const props = defineProps<{ view: LiveView; t: FormatMessage }>()
const emit = defineEmits<{ go: [time: number] }>()

/** Time after an action at which its effect is visible. */
const EFFECT_DELAY_MS = 12
/** Distance that PageUp and PageDown seek. */
const PAGE_STEP_MS = 10_000

/** The handle's position during a drag, in simulated ms. */
const dragTime = ref<number>()
/** The target of the last key press until the cluster gets there, so that repeated presses accumulate. */
const keyTarget = ref<number>()
watch(
  () => props.view.moment.now,
  () => (keyTarget.value = undefined),
)
const now = computed(() => dragTime.value ?? keyTarget.value ?? props.view.moment.now)

/** Label of the first mark. */
const startLabel = computed(() => {
  if (props.view.isReal) return props.t('opened')
  return props.t(props.view.moment.history.beginning.startsWith('task/') ? 'exercise-start' : 'scene-start')
})
const marks = computed(() => {
  const {
    began,
    latest,
    moment: {
      history: { actions },
    },
  } = props.view
  const named = actions.flatMap(({ at, name }, nth) =>
    name ? [{ name, at: Math.min(at + EFFECT_DELAY_MS, (actions[nth + 1]?.at ?? Infinity) - 1, latest) }] : [],
  )
  const all = [{ name: startLabel.value, at: began }, ...named, { name: props.t('now'), at: latest }]
  const here = all.findLastIndex(({ at }) => at <= now.value + 1)
  return all.map((mark, nth) => {
    const length = (all[nth + 1]?.at ?? Infinity) - mark.at
    return {
      ...mark,
      isDone: nth <= here,
      isHere: nth === here,
      /** Progress towards the next mark, from 0 to 1. */
      gone: nth < here ? 1 : nth > here ? 0 : Math.max(0, (now.value - mark.at) / length),
    }
  })
})
const currentIndex = computed(() => marks.value.findIndex(({ isHere }) => isHere))
function formatTime(time: number) {
  const seconds = Math.floor((time - props.view.began) / 1000)
  return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`
}

const track = useTemplateRef('track')
/** A drag starts once the pointer moves away from here. */
let pointerDownX: number | undefined

/** Converts an x position to a time by interpolating between marks. */
function getTimeAt(x: number): number {
  const segments = [...track.value!.querySelectorAll('.way')].map(way => way.getBoundingClientRect())
  const nth = segments.findIndex(({ right }) => x < right)
  const [mark, next] = [marks.value.at(nth)!, marks.value[nth + 1]]
  const { left, width } = segments[nth] ?? { left: x, width: 1 }
  return nth < 0 || !next ? mark.at : mark.at + (next.at - mark.at) * Math.max(0, (x - left) / width)
}

function onPointerDown({ clientX, pointerId }: PointerEvent) {
  track.value!.setPointerCapture(pointerId)
  pointerDownX = clientX
}

function onPointerMove({ clientX }: PointerEvent) {
  if (pointerDownX === undefined || (dragTime.value === undefined && Math.abs(clientX - pointerDownX) < 4)) return
  dragTime.value = getTimeAt(clientX)
  emit('go', dragTime.value)
}

function onPointerUp({ clientX }: PointerEvent) {
  if (pointerDownX !== undefined && dragTime.value === undefined) emit('go', getTimeAt(clientX))
  pointerDownX = dragTime.value = undefined
}

/** Keeps the current mark in view. Measuring in the next frame avoids a forced layout. */
watch(
  () => [currentIndex.value, marks.value.length],
  () =>
    requestAnimationFrame(() => {
      const mark = track.value?.children[currentIndex.value] as HTMLElement | undefined
      track.value?.scrollTo({ left: (mark?.offsetLeft ?? 0) - track.value.clientWidth / 2 })
    }),
  { immediate: true },
)

function onKey(event: KeyboardEvent) {
  const { began, latest } = props.view
  const times: Record<string, number | undefined> = {
    ArrowLeft: marks.value.findLast(({ at }) => at < now.value - 1)?.at,
    ArrowRight: marks.value.find(({ at }) => at > now.value + 1)?.at,
    PageDown: Math.max(began, now.value - PAGE_STEP_MS),
    PageUp: Math.min(latest, now.value + PAGE_STEP_MS),
    Home: began,
    End: latest,
  }
  const time = times[event.key]
  if (time === undefined) return
  event.preventDefault()
  event.stopPropagation()
  keyTarget.value = time
  emit('go', time)
}
</script>

<template>
  <time>{{ formatTime(now) }}</time>
  <div
    ref="track"
    class="marks"
    role="slider"
    tabindex="0"
    :aria-label="t('timeline')"
    :aria-valuemin="view.began"
    :aria-valuemax="view.latest"
    :aria-valuenow="now"
    :aria-valuetext="`${formatTime(now)}, ${marks[currentIndex]!.name}`"
    @keydown="onKey"
    @pointerdown="onPointerDown"
    @pointermove="onPointerMove"
    @pointerup="onPointerUp"
    @pointercancel="pointerDownX = dragTime = undefined"
  >
    <div
      v-for="({ name, isDone, isHere, gone }, nth) of marks"
      :key="nth"
      :class="{ done: isDone, here: isHere, left: gone }"
      class="mark"
    >
      <span>{{ name }}</span>
      <i v-if="nth < marks.length - 1" class="way" :style="{ '--gone': gone }" />
    </div>
  </div>
</template>

<style scoped>
time {
  min-width: 40px;
  font-variant-numeric: tabular-nums;
}

.marks {
  display: flex;
  flex: 1;
  min-width: 0;
  padding: 0 2px;
  overflow: hidden;
  cursor: pointer;
  touch-action: none;
  user-select: none;
}

.marks:focus-visible {
  border-radius: var(--radius);
  outline: 2.5px solid var(--ink);
}

.mark {
  display: flex;
  flex: 1 0 auto;
  gap: 6px;
  align-items: center;
  padding-right: 6px;
}

.mark:last-child {
  flex: none;
}

.mark::before,
.way::after {
  flex: none;
  box-sizing: border-box;
  width: 11px;
  height: 11px;
  border: 2px solid var(--line-strong);
  border-radius: 50%;
  content: '';
}

.mark.done::before {
  border-color: var(--ink);
  background: var(--ink);
}

/* The handle: on a mark, or between two marks. */
.mark.here:not(.left)::before,
.here.left > .way::after {
  width: 16px;
  height: 16px;
  border: 4px solid var(--ink);
  background: var(--paper);
}

.way {
  position: relative;
  flex: 1;
  min-width: 26px;
  height: 3px;
  background: linear-gradient(90deg, var(--ink) calc(var(--gone) * 100%), var(--line) 0);
}

.way::after {
  position: absolute;
  top: -6.5px;
  left: calc(var(--gone) * 100% - 8px);
}

.mark:not(.here.left) > .way::after {
  display: none;
}

.mark > span {
  max-width: 150px;
  overflow: hidden;
  text-overflow: ellipsis;
}

.mark.here > span {
  color: var(--ink);
  font-weight: 650;
}

.tall .marks {
  height: 44px;
}

/* There is only room for the current mark's label. */
.tall .mark:not(.here) > span {
  display: none;
}

.tall .mark > span {
  max-width: 90px;
}
</style>
