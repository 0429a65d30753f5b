<script setup lang="ts">
import type { LessonBlock } from './worker/types.ts'
import { computed } from 'vue'
import SlideCanvas from './SlideCanvas.vue'
import { deck } from './slidev-client.ts'
import { isTextVisible } from './visible-text.ts'

/** The printed lesson: each slide next to the article text that goes with it. */
const slides = computed(() => deck.value!.slides)

/** Rendered through `<component :is>`, because Vue drops a literal `<style>` from a template. */
const styleTag = 'style'

/** Paragraphs are always printed; headings and lists only if the slide doesn't show all of them. */
function addsToSlide(block: LessonBlock): boolean {
  return block.kind === 'paragraph' || block.texts.some(text => !isTextVisible(block, text))
}

const texts = computed(() => deck.value!.lesson.map(blocks => blocks.filter(addsToSlide)))

/** Omits the closing slide unless it has text: its call for questions is pointless in print. */
const printedSlides = computed(() =>
  slides.value
    .map((slide, i) => ({ slide, i }))
    .filter(({ slide, i }) => slide.frontmatter.layout !== 'end' || texts.value[i]!.length > 0),
)
</script>

<template>
  <div class="lesson-pages">
    <component :is="styleTag">
      @page { size: portrait; margin: 14mm } html, body { background: #fff !important }
    </component>
    <section v-for="{ slide, i } of printedSlides" :key="i">
      <div>
        <SlideCanvas :slide :no="i + 1" as="print" />
      </div>
      <div>
        <template v-for="(block, index) of texts[i]" :key="index">
          <ul v-if="block.kind === 'list'">
            <li v-for="(item, at) of block.texts" :key="at">
              {{ item }}
            </li>
          </ul>
          <component :is="block.kind === 'heading' ? 'h2' : 'p'" v-else>
            {{ block.texts[0] }}
          </component>
        </template>
      </div>
    </section>
  </div>
</template>
