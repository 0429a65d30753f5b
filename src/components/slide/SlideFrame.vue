<script setup lang="ts">
import type { SlideInfo } from '@slidev/types'
import type { FunctionalComponent, VNode } from 'vue'
import { computed, useTemplateRef } from 'vue'
import { asGlossary } from '../reader/glossary.ts'
import { withSource } from '../reader/quotation.ts'
import { keepWhole } from '../reader/wholeWords.ts'
import ActorSymbol from '../symbols/ActorSymbol.vue'
import ActorMap from './ActorMap.vue'
import { useNav, useSlideContext } from './client.ts'
import { usePartColours } from './partColours.ts'
import { splitTitle } from './slideContent.ts'
import { inTableBox } from './tableBox.ts'
import { useActor } from './useActor.ts'
import { useItemClicks } from './useItemClicks.ts'

const props = defineProps<{
  /** The layout's name, for the style sheet. */
  layout: string
}>()

const slots = defineSlots<{
  /** The slide's own content; its first `h1` becomes the title. */
  default?: () => VNode[]
  /** Stands above the title in place of the section's name. */
  kicker?: () => VNode[]
  /** Stands beside the text: an illustration, or the two sides of a comparison. */
  aside?: () => VNode[]
}>()

const { $frontmatter } = useSlideContext()
const actor = useActor()
// The answers to a question are the layout's own.
const { withClicks } = useItemClicks(props.layout !== 'question')
const { slides } = useNav()
const body = useTemplateRef('body')
// The first slide's front matter is the deck's.
usePartColours(
  body,
  () => (slides.value[0]?.meta.slide as SlideInfo | undefined)?.frontmatter.parts as Record<string, number> | undefined,
)
const section = computed<string>(() => $frontmatter.section ?? '')

/**
 * A few words and short code may stand larger than the largest usual size (px);
 * formulas smaller than the text, where they are wide.
 */
const sizes = computed(() => ({
  ...($frontmatter.poster ? { '--type-poster': `${$frontmatter.poster}px` } : {}),
  ...($frontmatter.codeSize ? { '--type-code': `${$frontmatter.codeSize}px` } : {}),
  ...($frontmatter.formulaScale ? { '--formula-scale': $frontmatter.formulaScale } : {}),
}))

const Title: FunctionalComponent = () => splitTitle(slots.default?.()).title
const Rest: FunctionalComponent = () =>
  splitTitle(slots.default?.()).rest.map(asGlossary).map(withClicks).map(withSource).map(inTableBox).map(keepWhole)
</script>

<template>
  <div
    class="slidev-layout podium framed"
    :class="[layout, $frontmatter.size, { 'has-map': actor, 'poster': $frontmatter.poster }]"
    :data-columns="$frontmatter.columns" :style="sizes"
  >
    <header class="slide-head">
      <slot name="kicker">
        <p class="slide-kicker">
          {{ section }}
        </p>
      </slot>
      <div class="slide-title">
        <ActorSymbol v-if="actor && layout === 'name'" :name="actor" :size="30" />
        <Title />
      </div>
    </header>
    <ActorMap v-if="actor" class="slide-map" :at="actor" mini />
    <div ref="body" class="slide-body">
      <div class="slide-text">
        <Rest />
      </div>
      <div v-if="$slots.aside" class="slide-aside">
        <slot name="aside" />
      </div>
    </div>
  </div>
</template>
