<script setup lang="ts">
import type { SlideInfo, SlideRoute } from '@slidev/types'
import { sharedState, useNav } from '@slidev/client'
import { computed, onUnmounted, ref } from 'vue'
import { getFrontmatter } from '../../slide/frontmatter.ts'
import { useMessages } from '../../slide/useMessages.ts'
import { getSlideNumber } from '../slide-number.ts'
import { splitNotesByClick } from './split-notes.ts'

/** The presenter view on a phone: the timer, the current cue and two large buttons. */
defineEmits<{ close: [] }>()

/** With more clicks than this, the progress marks would be too narrow to see. */
const MAX_MARKS = 30

const t = useMessages('remote')
const { clicks, clicksTotal, currentSlideNo, currentSlideRoute, hasNext, hasPrev, next, prev, slides } = useNav()
const getInfo = (route?: SlideRoute) => route?.meta.slide as SlideInfo | undefined

const now = ref(Date.now())
const interval = setInterval(() => (now.value = Date.now()), 500)
onUnmounted(() => clearInterval(interval))
const elapsedSeconds = computed(() => {
  const { status, startedAt, pausedAt } = sharedState.timer
  return status === 'stopped' ? 0 : Math.max(0, ((status === 'paused' ? pausedAt : now.value) - startedAt) / 1000)
})
const formatTime = (seconds: number) =>
  `${Math.floor(seconds / 60)}:${String(Math.floor(seconds % 60)).padStart(2, '0')}`

const counter = computed(() => getSlideNumber(slides.value, currentSlideNo.value))
const frontmatter = computed(() => getFrontmatter(currentSlideRoute.value))
/** When this slide should end, in seconds. An appendix slide has no place in the schedule. */
const dueSeconds = computed(() =>
  frontmatter.value.minutes && !counter.value.number.startsWith('A')
    ? 60 *
      slides.value
        .slice(0, currentSlideNo.value)
        .reduce((sum, slide) => sum + Number(getFrontmatter(slide).minutes ?? 0), 0)
    : undefined,
)
const lateSeconds = computed(() => Math.floor(elapsedSeconds.value - (dueSeconds.value ?? Infinity)))

const cues = computed(() =>
  splitNotesByClick(getInfo(currentSlideRoute.value)?.noteHTML ?? '', {
    isTimed: Boolean(frontmatter.value.minutes),
    hasPassage: Boolean(frontmatter.value.cites),
    question: frontmatter.value.ask as string | undefined,
    lastClick: clicksTotal.value,
  }),
)
/** A click without a cue of its own keeps the previous one. */
const cue = computed(() => cues.value.slice(0, clicks.value + 1).findLast(paragraphs => paragraphs.length) ?? [])
const isLastClick = computed(() => clicks.value >= clicksTotal.value)
const upcoming = computed(() =>
  isLastClick.value ? getInfo(slides.value[currentSlideNo.value])?.title : cues.value[clicks.value + 1]?.[0],
)

/** Vite reloads the page once the server is back, which is also how a phone catches up after sleeping. */
const isDisconnected = ref(false)
import.meta.hot?.on('vite:ws:disconnect', () => (isDisconnected.value = true))
</script>

<template>
  <Teleport to="body">
    <main class="phone-remote night">
      <header :class="{ late: lateSeconds > 0 }">
        <b role="timer">{{ formatTime(elapsedSeconds) }}</b>
        <p v-if="dueSeconds !== undefined">
          <strong>{{ lateSeconds > 0 ? t('late', { time: formatTime(lateSeconds) }) : t('on-time') }}</strong>
          {{ t('slide-ends', { time: formatTime(dueSeconds) }) }}
        </p>
      </header>
      <div class="position">
        <h1>{{ getInfo(currentSlideRoute)?.title }}</h1>
        <p>
          {{ counter.number }} / {{ counter.total }}
          <button type="button" @click="$emit('close')">{{ t('full-view') }}</button>
        </p>
        <div class="marks" aria-hidden="true">
          <i v-for="mark of Math.min(clicksTotal + 1, MAX_MARKS)" :key="mark" :class="{ done: mark <= clicks + 1 }" />
        </div>
      </div>
      <section :key="`${currentSlideNo} ${clicks}`" class="cue" :class="{ long: cue.join('').length > 90 }">
        <p v-if="isDisconnected" role="alert">{{ t('disconnected') }}</p>
        <p v-for="(paragraph, index) of cue" :key="index">{{ paragraph }}</p>
      </section>
      <p class="upcoming">
        <template v-if="upcoming">
          <strong>{{ t(isLastClick ? 'next-slide' : 'next-click') }}</strong>
          {{ upcoming }}
        </template>
      </p>
      <nav>
        <button type="button" :disabled="isDisconnected || !hasPrev" @click="prev()">
          <svg viewBox="0 0 24 24" aria-hidden="true"><path d="M16 3l-9 9l9 9" /></svg>
          {{ t('back') }}
        </button>
        <button type="button" :disabled="isDisconnected || !hasNext" @click="next()">
          <svg viewBox="0 0 24 24" aria-hidden="true"><path d="M8 3l9 9l-9 9" /></svg>
          {{ t(isLastClick ? 'next-slide' : 'next') }}
        </button>
      </nav>
    </main>
  </Teleport>
</template>

<style src="./phone-remote.css"></style>
