<script setup lang="ts">
import type { SlideInfo } from '@slidev/types'
import type { FunctionalComponent, VNode } from 'vue'
import { computed, useTemplateRef } from 'vue'
import decorations from '#extension/decorations'
import { formatDefinitionList } from '../reader/definition-list.ts'
import { markAttribution } from '../reader/mark-quote-attribution.ts'
import { preventHyphenBreaks } from '../reader/prevent-hyphen-breaks.ts'
import ActorSymbol from '../symbols/ActorSymbol.vue'
import { useNav, useSlideContext } from './client.ts'
import { usePartColours } from './colour-diagram-terms.ts'
import { splitTitle } from './split-title.ts'
import { useActor } from './useActor.ts'
import { useBlockClicks } from './useBlockClicks.ts'
import { useItemClicks } from './useItemClicks.ts'
import { wrapTable } from './wrap-table.ts'

/** See src/styles/surfaces.css. */
type Surface = 'paper' | 'tint' | 'field' | 'panel'

const props = defineProps<{
  /** The layout's name, used as a CSS class. */
  layout: string
  /** The surface of the whole slide. */
  surface?: Surface
  /** Puts the title in a side column, on this surface. */
  side?: Surface
  /** The surface of the body. */
  main?: Surface
  /** The surfaces under the footer's start and end, if they don't follow from the others. */
  footer?: [start: Surface, end: Surface]
}>()

const slots = defineSlots<{
  /** The slide's own content; its first `h1` becomes the title. */
  default?: () => VNode[]
  /** Shown above the title instead of the deck config's kicker. */
  kicker?: () => VNode[]
  /** Shown next to the text: an illustration, or the two sides of a comparison. */
  aside?: () => VNode[]
}>()

const { $frontmatter } = useSlideContext()
const actor = useActor()
// The question layout reveals its own choices.
const { hidePendingItems: withClicks } = useItemClicks(props.layout !== 'question')
const hidePendingBlocks = useBlockClicks()
const { slides } = useNav()
const body = useTemplateRef('body')
// The first slide's front matter is the deck's headmatter.
usePartColours(
  body,
  () => (slides.value[0]?.meta.slide as SlideInfo | undefined)?.frontmatter.parts as Record<string, number> | undefined,
)

/**
 * Size overrides from the compiler: larger type (px) for short text and code, and a smaller scale for wide formulas.
 */
const sizes = computed(() => ({
  ...($frontmatter.titleSize ? { '--title': `${$frontmatter.titleSize}px` } : {}),
  ...($frontmatter.poster ? { '--type-poster': `${$frontmatter.poster}px` } : {}),
  ...($frontmatter.codeSize ? { '--type-code': `${$frontmatter.codeSize}px` } : {}),
  ...($frontmatter.formulaScale ? { '--formula-scale': $frontmatter.formulaScale } : {}),
}))

/** The colours of a chapter opener's band. */
const actorColours = computed(
  () => actor.value && { '--band': `var(--actor-${actor.value})`, '--on-band': `var(--actor-${actor.value}-ink)` },
)

const Title: FunctionalComponent = () => splitTitle(slots.default?.()).title
const Rest: FunctionalComponent = () =>
  hidePendingBlocks(
    splitTitle(slots.default?.())
      .rest.map(formatDefinitionList)
      .map(withClicks)
      .map(markAttribution)
      .map(wrapTable)
      .map(preventHyphenBreaks),
  )
</script>

<template>
  <div
    class="slidev-layout podium framed"
    :class="[
      layout,
      $frontmatter.size,
      surface && `on-${surface}`,
      {
        'split': side,
        'has-map': actor,
        'poster': $frontmatter.poster,
        'opens-chapter': $frontmatter.opensChapter,
        'dense-code': $frontmatter.denseCode,
      },
    ]"
    :data-columns="$frontmatter.columns"
    :data-footer-start="footer?.[0] ?? side ?? main ?? surface"
    :data-footer-end="footer?.[1] ?? main ?? surface"
    :style="[sizes, actorColours]"
  >
    <header class="slide-head" :class="side && `on-${side}`">
      <slot name="kicker">
        <p v-if="$frontmatter.kicker" class="slide-kicker">
          {{ $frontmatter.section }}
        </p>
      </slot>
      <div class="slide-title">
        <ActorSymbol v-if="actor && layout === 'name'" :name="actor" :size="30" />
        <Title />
      </div>
    </header>
    <component :is="decorations.ActorMap" v-if="actor && decorations.ActorMap" class="slide-map" :at="actor" mini />
    <div
      ref="body"
      class="slide-body"
      :class="[main && `on-${main}`, { 'captioned takes-height': $frontmatter.captioned }]"
    >
      <div class="slide-text">
        <Rest />
      </div>
      <div v-if="$slots.aside" class="slide-aside">
        <slot name="aside" />
      </div>
    </div>
  </div>
</template>
