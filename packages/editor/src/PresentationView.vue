<script setup lang="ts">
import type { PresenterRequest, PresenterState } from './presenter-protocol.ts'
import { useEventListener, useTimeoutFn } from '@vueuse/core'
import { computed, ref, watch } from 'vue'
import { getShortcutKey } from '#client/keys'
import { brandingStyle } from './apply-branding.ts'
import { getAsset } from './asset-store.ts'
import { translate } from './i18n.ts'
import { getStepForKey, targetOrigin } from './presenter-protocol.ts'
import SlideCanvas from './SlideCanvas.vue'
import { deck, position } from './slidev-client.ts'

/** The full-screen presentation that the audience sees. */
const emit = defineEmits<{ end: [] }>()
const slides = computed(() => deck.value?.slides ?? [])
const slide = computed(() => slides.value[position.value.no - 1]!)
/** Total clicks of the current slide. */
const clicks = ref(0)
const started = ref(0)
const hasControls = ref(true)
const { start: hideControlsSoon } = useTimeoutFn(() => (hasControls.value = false), 2500)
let presenterWindow: Window | null = null

function step(by: 1 | -1) {
  // The speaker has already presented the first slide.
  started.value ||= Date.now() - (Number(slides.value[0]?.frontmatter.minutes) || 0) * 60_000
  const { no, click } = position.value
  if (click + by >= 0 && click + by <= clicks.value) position.value = { no, click: click + by }
  else if (slides.value[no - 1 + by]) position.value = { no: no + by, click: 0 }
}

function syncPresenterWindow() {
  const names = Object.keys(deck.value!.assets)
  const state: PresenterState = {
    // Copied, because `postMessage` can't clone reactive proxies.
    deck: JSON.parse(JSON.stringify(deck.value)) as PresenterState['deck'],
    pictures: Object.fromEntries(names.map(name => [name, getAsset(name)!])),
    look: brandingStyle.value,
    place: { ...position.value },
    started: started.value,
  }
  presenterWindow?.postMessage(state, targetOrigin)
}

function openPresenterWindow() {
  presenterWindow = open(`${location.pathname}${location.search}#notes`, 'podium-notes', 'popup,width=1280,height=800')
}

function end() {
  presenterWindow?.close()
  if (document.fullscreenElement) void document.exitFullscreen()
  emit('end')
}

function showControls() {
  hasControls.value = true
  hideControlsSoon()
}

function handleRequest(request: PresenterRequest) {
  if (request === 'all') syncPresenterWindow()
  else step(request === 'on' ? 1 : -1)
}

// A new error in a reloaded article can remove slides.
watch(slides, ({ length }) => position.value.no > length && (position.value = { no: length, click: 0 }))
watch([position, started, deck, brandingStyle], syncPresenterWindow)
useEventListener(
  'message',
  ({ source, data }: MessageEvent<PresenterRequest>) =>
    presenterWindow && source === presenterWindow && handleRequest(data),
)
useEventListener('keydown', event => {
  const request = getStepForKey(event.key)
  const shortcut = { n: openPresenterWindow, Escape: end, Home: () => (position.value = { no: 1, click: 0 }) }[
    getShortcutKey(event)
  ]
  if (!request && !shortcut) return
  event.preventDefault()
  if (request) handleRequest(request)
  shortcut?.()
})
</script>

<template>
  <div class="stage" :class="{ asleep: !hasControls }" @pointermove="showControls" @click="step(1)">
    <SlideCanvas :slide :no="position.no" :click="position.click" as="slide" @clicks="clicks = $event" />
    <!-- A click doesn't focus these buttons, so Space and Enter operate only one that was reached with Tab. -->
    <nav @click.stop @mousedown.prevent @keydown.space.enter.stop>
      <button type="button" :aria-label="translate('previous')" @click="step(-1)">‹</button>
      <button type="button" :aria-label="translate('next')" @click="step(1)">›</button>
      <button type="button" @click="openPresenterWindow">
        {{ translate('notes') }}
      </button>
      <button type="button" @click="end">
        {{ translate('end') }}
      </button>
    </nav>
  </div>
</template>
