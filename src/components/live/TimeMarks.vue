<script setup lang="ts">
import type { View } from './protocol.ts'
import type { Say } from './words.ts'
import { computed, ref, useTemplateRef, watch } from 'vue'

/**
 * The clock, and a mark for each action in its order. The handle goes back to any moment:
 * by dragging, by a click, by keys.
 */
const props = defineProps<{ view: View, say: Say }>()
const emit = defineEmits<{ go: [time: number] }>()

/** ms after an action at which it can be seen. */
const visible = 12
/** ms that a page key goes back or on. */
const leap = 10_000

/** Where the handle is while it is dragged, ms of the cluster's clock. */
const dragged = ref<number>()
/** Where a key has sent it, until the cluster is there: the next key goes on from there. */
const aimed = ref<number>()
watch(() => props.view.moment.now, () => aimed.value = undefined)
const now = computed(() => dragged.value ?? aimed.value ?? props.view.moment.now)

/** What the way back ends at. */
const first = computed(() => {
  if (props.view.isReal)
    return props.say('opened')
  return props.say(props.view.moment.history.beginning.startsWith('task/') ? 'begun' : 'film')
})
const marks = computed(() => {
  const { began, latest, moment: { history: { actions } } } = props.view
  const named = actions.flatMap(({ at, name }, nth) =>
    name ? [{ name, at: Math.min(at + visible, (actions[nth + 1]?.at ?? Infinity) - 1, latest) }] : [])
  const all = [{ name: first.value, at: began }, ...named, { name: props.say('now'), at: latest }]
  const here = all.findLastIndex(({ at }) => at <= now.value + 1)
  return all.map((mark, nth) => {
    const length = (all[nth + 1]?.at ?? Infinity) - mark.at
    return {
      ...mark,
      isDone: nth <= here,
      isHere: nth === here,
      /** How much of the way to the next mark is gone. */
      gone:
        nth < here ? 1 : nth > here ? 0 : Math.max(0, (now.value - mark.at) / length),
    }
  })
})
const here = computed(() => marks.value.findIndex(({ isHere }) => isHere))
function asClock(time: number) {
  const seconds = Math.floor((time - props.view.began) / 1000)
  return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`
}

const track = useTemplateRef('track')
/** Where the pointer went down; it drags once it has left that place. */
let held: number | undefined

/** The time at a place of the line: a mark's own, and between two marks as far as the place is from them. */
function timeAt(x: number): number {
  const ways = [...track.value!.querySelectorAll('.way')].map(way => way.getBoundingClientRect())
  const nth = ways.findIndex(({ right }) => x < right)
  const [mark, next] = [marks.value.at(nth)!, marks.value[nth + 1]]
  const { left, width } = ways[nth] ?? { left: x, width: 1 }
  return nth < 0 || !next ? mark.at : mark.at + (next.at - mark.at) * Math.max(0, (x - left) / width)
}

function hold({ clientX, pointerId }: PointerEvent) {
  track.value!.setPointerCapture(pointerId)
  held = clientX
}

function drag({ clientX }: PointerEvent) {
  if (held === undefined || (dragged.value === undefined && Math.abs(clientX - held) < 4))
    return
  dragged.value = timeAt(clientX)
  emit('go', dragged.value)
}

function release({ clientX }: PointerEvent) {
  if (held !== undefined && dragged.value === undefined)
    emit('go', timeAt(clientX))
  held = dragged.value = undefined
}

/** With many marks, the one at hand is in sight. Asked in the next frame, where it is costs no layout of its own. */
watch(() => [here.value, marks.value.length], () => requestAnimationFrame(() => {
  const mark = track.value?.children[here.value] as HTMLElement | undefined
  track.value?.scrollTo({ left: (mark?.offsetLeft ?? 0) - track.value.clientWidth / 2 })
}), { immediate: true })

function onKey(event: KeyboardEvent) {
  const { began, latest } = props.view
  const times: Record<string, number | undefined> = {
    ArrowLeft: marks.value.findLast(({ at }) => at < now.value - 1)?.at,
    ArrowRight: marks.value.find(({ at }) => at > now.value + 1)?.at,
    PageDown: Math.max(began, now.value - leap),
    PageUp: Math.min(latest, now.value + leap),
    Home: began,
    End: latest,
  }
  const time = times[event.key]
  if (time === undefined)
    return
  event.preventDefault()
  event.stopPropagation()
  aimed.value = time
  emit('go', time)
}
</script>

<template>
  <time>{{ asClock(now) }}</time>
  <div
    ref="track" class="marks" role="slider" tabindex="0" :aria-label="say('timeline')" :aria-valuemin="view.began"
    :aria-valuemax="view.latest" :aria-valuenow="now" :aria-valuetext="`${asClock(now)}, ${marks[here]!.name}`"
    @keydown="onKey" @pointerdown="hold" @pointermove="drag" @pointerup="release"
    @pointercancel="held = dragged = undefined"
  >
    <div
      v-for="({ name, isDone, isHere, gone }, nth) of marks" :key="nth"
      :class="{ done: isDone, here: isHere, left: gone }" class="mark"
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

/* The handle: on its mark, or on the way to the next one. */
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

/* There is room for the name of one. */
.tall .mark:not(.here) > span {
  display: none;
}

.tall .mark > span {
  max-width: 90px;
}
</style>
