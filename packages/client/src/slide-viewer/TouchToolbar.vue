<script setup lang="ts">
import { useDarkMode, useNav } from '@slidev/client'
import { computed, onMounted, onUnmounted, ref } from 'vue'
import { activePlayer } from '../slide/active-player.ts'
import { getDeckLanguage } from '../slide/deck-language.ts'
import { getFrontmatter } from '../slide/frontmatter.ts'
import { getCountedLayout, getPageCounter } from '../slide/page-counter.ts'
import { useMessages } from '../slide/useMessages.ts'
import { useOtherLanguages } from './useOtherLanguages.ts'
import { useSwipes } from './useSwipes.ts'

/** Toolbar for touch screens. It sits next to or below the slide and never covers it. */
const t = useMessages('reader.toolbar')

const { clicks, clicksTotal, currentSlideNo, go, hasNext, hasPrev, isPresenter, isPrintMode, next, prev, slides } =
  useNav()
const { isDark, toggleDark } = useDarkMode()
const translations = useOtherLanguages()
const swipes = useSwipes()

const touchQuery = matchMedia('(hover: none) and (pointer: coarse)')
const isTouchScreen = ref(touchQuery.matches)
const isVisible = computed(() => isTouchScreen.value && !isPresenter.value && !isPrintMode.value)
const steps = computed(() => (clicksTotal.value > 0 ? clicks.value / clicksTotal.value : 0))

const layouts = computed(() => slides.value.map(slide => getCountedLayout(getFrontmatter(slide))))
const counter = computed(() => getPageCounter(layouts.value, currentSlideNo.value))

/** Slides grouped by section, for the slide picker. */
const sections = computed(() => {
  const found: { title: string; slides: { no: number; title: string }[] }[] = []
  for (const slide of slides.value) {
    const title = String(getFrontmatter(slide).title ?? slide.no)
    const { layout, opensChapter } = getFrontmatter(slide)
    if (layout === 'section' || opensChapter || !found.length) found.push({ title, slides: [] })
    found.at(-1)!.slides.push({ no: slide.no, title })
  }
  return found
})

function updateTouchScreen() {
  isTouchScreen.value = touchQuery.matches
}
onMounted(() => touchQuery.addEventListener('change', updateTouchScreen))
onUnmounted(() => touchQuery.removeEventListener('change', updateTouchScreen))
</script>

<template>
  <Teleport to="body">
    <nav v-if="isVisible" class="reader-bar" :aria-label="t('label')" :style="{ '--steps': steps }" v-on="swipes">
      <p class="reader-turn">
        {{ t('rotate-phone') }}
      </p>
      <button class="reader-back" type="button" :aria-label="t('previous')" :disabled="!hasPrev" @click="prev()">
        <svg viewBox="0 0 24 24" aria-hidden="true"><path d="M15 5l-7 7 7 7" /></svg>
      </button>
      <label class="reader-place">
        <span>{{ counter.number }} / {{ counter.total }}</span>
        <select
          :value="currentSlideNo"
          :aria-label="t('slide')"
          @change="go(Number(($event.target as HTMLSelectElement).value))"
        >
          <optgroup v-for="part of sections" :key="part.slides[0]!.no" :label="part.title">
            <option v-for="slide of part.slides" :key="slide.no" :value="slide.no">
              {{ getPageCounter(layouts, slide.no).number }} · {{ slide.title }}
            </option>
          </optgroup>
        </select>
      </label>
      <template v-if="activePlayer">
        <button
          class="reader-play"
          type="button"
          :aria-label="activePlayer.playing ? t('pause') : t('play')"
          @click="activePlayer.toggle()"
        >
          <svg viewBox="0 0 24 24" aria-hidden="true">
            <path class="full" :d="activePlayer.playing ? 'M7 5h3v14H7zM14 5h3v14h-3z' : 'M7 5l12 7-12 7z'" />
          </svg>
        </button>
        <button v-if="activePlayer.take" class="reader-take" type="button" @click="activePlayer.take">
          {{ t('interactive') }}
        </button>
        <button
          class="reader-speed"
          type="button"
          :aria-label="`${t('speed')} ${activePlayer.speed.toLocaleString(getDeckLanguage())}×`"
          @click="activePlayer.nextSpeed()"
        >
          {{ activePlayer.speed.toLocaleString(getDeckLanguage()) }}×
        </button>
      </template>
      <button
        class="reader-scheme"
        type="button"
        :aria-label="t('color-scheme')"
        :aria-pressed="isDark"
        @click="toggleDark()"
      >
        <svg viewBox="0 0 24 24" aria-hidden="true">
          <circle cx="12" cy="12" r="8" />
          <path class="half" d="M12 4a8 8 0 0 1 0 16z" />
        </svg>
      </button>
      <a
        v-for="other of translations"
        :key="other.language"
        class="reader-language"
        :href="other.href"
        :hreflang="other.language"
        :lang="other.language"
        :aria-label="`${other.language}: ${other.name}`"
        >{{ other.language }}</a
      >
      <button class="reader-on" type="button" :aria-label="t('next')" :disabled="!hasNext" @click="next()">
        <svg viewBox="0 0 24 24" aria-hidden="true"><path d="M9 5l7 7-7 7" /></svg>
      </button>
    </nav>
  </Teleport>
</template>
