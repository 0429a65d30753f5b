<script setup lang="ts">
import type { RenderContext } from '#client/renderer'
import type { EditorSlide } from './worker/types.ts'
import { provide, toRef, watch } from 'vue'
import { Diagram, provideSlideContext, renderSlide, SlideTop } from '#client/renderer'
import { SLIDEV_ELEMENTS_KEY } from '#client/slide'
import { resolveAssetUrl } from './asset-store.ts'
import ScenePlaceholder from './ScenePlaceholder.vue'

/** One slide at its native size, 980 × 552. It reads its slide once, so give each instance a `key`. */
const props = defineProps<{ slide: EditorSlide; no: number; click: number; as: RenderContext }>()
const emit = defineEmits<{ clicks: [total: number] }>()

const { slide } = props
const clicks = provideSlideContext({
  no: toRef(props, 'no'),
  click: toRef(props, 'click'),
  renderContext: props.as,
  frontmatter: slide.frontmatter,
})
watch(
  () => clicks.total,
  total => emit('clicks', total),
  { immediate: true, flush: 'post' },
)

provide(SLIDEV_ELEMENTS_KEY, { canvas: 'none', around: 'none', printed: '.print .canvas', slide: '.slidev-page' })

const components = {
  'podium-diagram': Diagram,
  'podium-scene': ScenePlaceholder,
}
const Content = () => renderSlide(slide, { components, resolveSource: resolveAssetUrl })
</script>

<template>
  <div class="slidev-page">
    <Content />
    <SlideTop />
  </div>
</template>
