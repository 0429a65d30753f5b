<script setup lang="ts">
import type { FunctionalComponent, VNode } from 'vue'
import { h } from 'vue'
import { preventHyphenBreaks } from '../locales/prevent-hyphen-breaks.ts'
import { breakUrls } from './break-urls.ts'
import { useSlideContext } from './client.ts'
import QrCode from './QrCode.vue'
import SlideByline from './SlideByline.vue'
import SlideCredit from './SlideCredit.vue'
import SlideImprint from './SlideImprint.vue'
import { splitTitle } from './split-title.ts'
import { getTitleSlideStyle } from './title-slide.ts'
import { useItemClicks } from './useItemClicks.ts'

/** The last slide. A link gets a column of its own, with a QR code and the authors. */
defineProps<{ layout: 'end' | 'takeaways' }>()
const slots = defineSlots<{ default?: () => VNode[]; link?: () => VNode[] }>()

const { $frontmatter } = useSlideContext()
const { hidePendingItems } = useItemClicks()

const Content: FunctionalComponent = () => {
  const { title, rest } = splitTitle(slots.default?.())
  const blocks = rest.map(hidePendingItems).map(preventHyphenBreaks)
  return [...title, ...blocks.map(block => (block.type === 'table' ? h('div', { class: 'slide-text' }, block) : block))]
}
const LinkText: FunctionalComponent = () => slots.link?.().map(breakUrls)
</script>

<template>
  <div
    class="slidev-layout podium ending on-field"
    :class="[layout, $frontmatter.size, { 'with-link': $frontmatter.qrCode }]"
    :style="getTitleSlideStyle($frontmatter)"
    data-footer-start="field"
    :data-footer-end="$frontmatter.qrCode ? 'paper' : 'field'"
  >
    <div class="end-text">
      <SlideByline v-if="layout === 'end' && !$frontmatter.qrCode">
        <SlideImprint />
      </SlideByline>
      <Content />
    </div>
    <div v-if="$frontmatter.qrCode" class="end-link on-paper">
      <QrCode :address="$frontmatter.qrCode" />
      <LinkText />
      <SlideImprint />
    </div>
    <SlideCredit />
  </div>
</template>
