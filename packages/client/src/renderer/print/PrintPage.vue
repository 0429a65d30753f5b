<script setup lang="ts">
import type { Component } from 'vue'
import type { HtmlSlide } from '../render-slide.ts'
import { computed, toRef, watchPostEffect } from 'vue'
import SlideTop from '../../slidev/slide-top.vue'
import { renderSlide } from '../render-slide.ts'
import { provideSlideContext } from '../slide-context.ts'

/** One page, like Slidev's internals/PrintSlideClick.vue. */
const props = defineProps<{ slide: HtmlSlide; no: number; click: number; components: Record<string, Component> }>()
const emit = defineEmits<{ clicks: [total: number] }>()

const clicks = provideSlideContext({
  no: toRef(props, 'no'),
  click: toRef(props, 'click'),
  renderContext: 'slide',
  frontmatter: props.slide.frontmatter,
})
watchPostEffect(() => emit('clicks', clicks.total))

const id = computed(() => `${String(props.no).padStart(3, '0')}-${String(clicks.current + 1).padStart(2, '0')}`)

const lang = props.slide.frontmatter.lang as string | undefined

/** Like Slidev's `<Link>` in print. */
const resolveLink = (href: string) => (/^(?!\.\.\/)[./#]|^\d+$/.test(href) ? `#${href}` : href)
const Content = () => renderSlide(props.slide, { components: props.components, resolveLink })
</script>

<template>
  <div :id class="print-slide-container">
    <div class="slidev-page" :data-slidev-no="no" :lang>
      <Content />
      <SlideTop />
    </div>
  </div>
</template>
