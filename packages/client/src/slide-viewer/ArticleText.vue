<script setup lang="ts">
import type { SlideInfo } from '@slidev/types'
import { useNav } from '@slidev/client'
import { computed, onMounted, onUnmounted, ref, watch } from 'vue'
import { getShortcutKey } from '../shared/shortcut-keys.ts'
import { useMessages } from '../slide/useMessages.ts'
import { currentSectionId } from './sync-site-header.ts'
import { useArticleTexts } from './useArticleTexts.ts'
import { useSwipes } from './useSwipes.ts'

/**
 * Shows the article's text for the current slide: below it on a portrait phone, or on request next to it on a wide
 * screen. Hidden in full screen.
 */
const t = useMessages('reader.article')

const { clicks, clicksContext, clicksTotal, currentSlideNo, currentSlideRoute, isPlaying, isPrintMode } = useNav()
/** URL of the reading view. */
const readingViewUrl: string | undefined = import.meta.env.VITE_PODIUM_READ
const frontmatter = computed(() => (currentSlideRoute.value.meta.slide as SlideInfo | undefined)?.frontmatter ?? {})
/** A slide of an outline leads to the first passage that it cites. */
const anchor = computed(() => {
  const { cites, routeAlias } = frontmatter.value
  return (cites as string[] | undefined)?.[0] ?? currentSectionId.value ?? routeAlias ?? ''
})
const { hasTexts, texts, load } = useArticleTexts()
const text = computed(() => texts.value[currentSlideNo.value])
const isAvailable = computed(() => isPlaying.value && !isPrintMode.value && hasTexts)

const isRevealed = ref(false)
watch(currentSlideNo, () => (isRevealed.value = false))
/**
 * The text covers the whole slide, including the answer to its question, so it waits for the last click.
 * Slidev only knows the number of clicks once the slide is mounted.
 */
const isDeferred = computed(
  () =>
    Boolean(text.value) && !isRevealed.value && (!clicksContext.value.isMounted || clicks.value < clicksTotal.value),
)

const swipes = useSwipes()

const STORAGE_KEY = 'podium-text'
const isBeside = ref(false)
watch(isBeside, now => {
  try {
    localStorage.setItem(STORAGE_KEY, now ? 'beside' : '')
  } catch {
    // Storage is blocked, so the choice lasts only for this page.
  }
})

/** Where the text is below the slide, as in the style sheet. */
const portraitPhone = matchMedia('(orientation: portrait) and (max-width: 600px)')

function loadIfShown() {
  if (isAvailable.value && (isBeside.value || portraitPhone.matches)) void load()
}
watch([isAvailable, isBeside, currentSlideNo], loadIfShown, { immediate: true })

function handleKeydown(event: KeyboardEvent) {
  const isTyping = (event.target as Element).closest?.('input, textarea, select, [contenteditable]')
  if (getShortcutKey(event) === 'r' && !isTyping) isBeside.value = !isBeside.value
}
onMounted(() => {
  try {
    isBeside.value = localStorage.getItem(STORAGE_KEY) === 'beside'
  } catch {
    // Storage is blocked, so the choice lasts only for this page.
  }
  addEventListener('keydown', handleKeydown)
  portraitPhone.addEventListener('change', loadIfShown)
})
onUnmounted(() => {
  removeEventListener('keydown', handleKeydown)
  portraitPhone.removeEventListener('change', loadIfShown)
})
</script>

<template>
  <Teleport to="body">
    <template v-if="isAvailable">
      <button class="article-button" type="button" :aria-expanded="isBeside" @click="isBeside = !isBeside">
        {{ isBeside ? t('hide') : t('show') }} <kbd>r</kbd>
      </button>
      <aside
        v-if="text || isBeside"
        :key="currentSlideNo"
        class="article-text"
        :class="{ beside: isBeside }"
        :aria-label="t('label')"
        tabindex="0"
        v-on="swipes"
      >
        <p v-if="isDeferred" v-show="clicksTotal > 0" class="article-deferred">
          {{ t('deferred') }}
          <button type="button" @click="isRevealed = true">
            {{ t('reveal') }}
          </button>
        </p>
        <!-- safe-html: rendered from passages that the compiler escaped -->
        <div v-else :lang="frontmatter.articleLang" :dir="frontmatter.articleLang && 'auto'" v-html="text ?? ''" />
        <p v-if="readingViewUrl">
          <a :href="`${readingViewUrl}#${anchor}`">{{ t('read-from-here') }}</a>
        </p>
      </aside>
    </template>
  </Teleport>
</template>

<style>
.article-text {
  display: none;
  overflow: hidden auto;
  box-sizing: border-box;
  background: var(--paper);
  color: var(--ink);
  font: 18px/1.55 var(--font-sans);
  overflow-wrap: break-word;
  touch-action: pan-y pinch-zoom;
}

.article-text :is(p, ul, ol, pre, table) {
  margin: 0 0 0.8em;
}

.article-text :is(ul, ol) {
  padding-left: 1.3em;
  list-style: revert;
}

.article-text strong {
  font-weight: 680;
}

.article-text a,
.article-deferred button {
  color: var(--ink);
  text-decoration-line: underline;
  text-decoration-color: var(--line-strong);
  text-decoration-thickness: 1.5px;
  text-underline-offset: 4px;
}

.article-deferred {
  color: var(--ink-soft);
}

.article-deferred button {
  display: block;
  min-height: 44px;
  cursor: pointer;
}

.article-text :is(code, pre) {
  font-family: var(--font-mono);
  font-size: 0.9em;
}

/* Swiping scrolls wide content instead of changing slides. */
.article-text :is(pre, table) {
  display: block;
  overflow-x: auto;
}

.article-button {
  display: none;
}

/* Below the slide (positioned in reader.css). The end of the text can scroll clear of the toolbar. */
@media (orientation: portrait) and (max-width: 600px) {
  .article-text {
    position: fixed;
    z-index: 1;
    inset: calc(100vw * 552 / 980 + 60px + var(--site-header, 0px)) 0 0;
    display: block;
    padding: 0 20px 150px;
  }

  body:has(> .view-caption.below) > .article-text {
    top: calc(var(--caption-end, 100vw * 552 / 980 + 196px) + 16px);
    color: var(--ink-soft);
    font-size: 17px;
  }

  /* A question's choices need this space. */
  body:has(> .choices.below) > .article-text {
    display: none;
  }

  body:has(> .article-text) .reader-turn {
    display: none;
  }
}

@media (min-width: 1000px) and (orientation: landscape) and (not (display-mode: fullscreen)) {
  .article-text.beside {
    position: fixed;
    z-index: 1;
    inset: var(--site-header, 0px) 0 0 auto;
    display: block;
    width: var(--article-width);
    padding: 0 28px 28px;
    border-top: 56px solid var(--paper);
    border-left: 1px solid var(--line);
  }

  html:has(> body > .article-text.beside) {
    --article-width: clamp(300px, 27vw, 460px);
  }

  /* It lies on any band or photo, so it has its own background. A class alone would lose to Slidev's button reset. */
  body > .article-button {
    position: fixed;
    z-index: 2;
    right: 6px;
    top: calc(var(--site-header, 0px) + 10px);
    display: block;
    padding: 3px 6px;
    border: 1px solid var(--line-strong);
    border-radius: var(--radius);
    background: var(--paper);
    color: var(--ink);
    font: 560 14px/20px var(--font-sans);
    cursor: pointer;
  }

  body > .article-button:is(:hover, :focus-visible) {
    background: var(--raised);
  }

  /* Without its key, the button fits in the slide's margin, beside a scene's controls. */
  .article-button:not(:hover, :focus-visible, [aria-expanded='true']) kbd {
    display: none;
  }

  .article-button kbd {
    margin-left: 4px;
    padding: 0 5px;
    border: 1px solid var(--line-strong);
    border-radius: 4px;
    font: inherit;
  }
}
</style>
