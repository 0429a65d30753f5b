<script setup lang="ts">
import { useTemplateRef, watch } from 'vue'
import { useNav, useSlideContext } from '../slide/client.ts'
import { printClicksBySlide } from '../slide/print-clicks.ts'
import SlideFooter from '../slide/SlideFooter.vue'
import { useNight } from '../slide/useNight.ts'

const { $page } = useSlideContext()
const { currentSlideNo } = useNav()

/** Slidev owns the slide element, so this child toggles its `night` class. Each navigation resets its classes. */
const inside = useTemplateRef('inside')
const isNight = useNight()
const applyNight = () => inside.value?.parentElement?.classList.toggle('night', isNight.value)
watch([inside, isNight, currentSlideNo], applyNight, { flush: 'post' })
</script>

<template>
  <i ref="inside" hidden :data-print-clicks="printClicksBySlide.get($page)?.join()" />
  <SlideFooter />
</template>
