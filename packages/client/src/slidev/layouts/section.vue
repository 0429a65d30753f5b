<script setup lang="ts">
import type { SectionList } from '../../slide/title-slide.ts'
import { computed } from 'vue'
import { useSlideContext } from '../../slide/client.ts'
import SectionLinks from '../../slide/SectionLinks.vue'
import SlideCredit from '../../slide/SlideCredit.vue'
import { getTitleSlideStyle } from '../../slide/title-slide.ts'

defineOptions({ inheritAttrs: false })

const { $frontmatter } = useSlideContext()

const sections = computed(() => {
  const { items = [], isNumbered = false } = ($frontmatter.sections ?? {}) as Partial<SectionList>
  const at = items.findIndex(({ alias }) => alias === $frontmatter.routeAlias)
  return { before: items.slice(0, at), current: items[at], after: items.slice(at + 1), isNumbered }
})
</script>

<template>
  <div v-if="$slots.picture" class="slidev-layout podium section illustrated">
    <slot name="picture" />
    <div class="section-text">
      <slot />
    </div>
    <SlideCredit />
  </div>
  <div
    v-else
    class="slidev-layout podium section on-field"
    :style="getTitleSlideStyle($frontmatter)"
    data-footer-start="field"
    data-footer-end="field"
  >
    <SectionLinks :items="sections.before" :is-numbered="sections.isNumbered" />
    <div class="section-row section-band on-paper">
      <p v-if="sections.isNumbered" class="section-number display">
        {{ sections.current?.number }}
      </p>
      <div class="section-text">
        <slot />
      </div>
    </div>
    <SectionLinks :items="sections.after" :is-numbered="sections.isNumbered" />
    <SlideCredit />
  </div>
</template>
