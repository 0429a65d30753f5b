<script setup lang="ts">
import { useTemplateRef, watch } from 'vue'
import { useSlideContext } from '../slide/client.ts'
import { printClicksBySlide } from '../slide/print-clicks.ts'
import SlideFooter from '../slide/SlideFooter.vue'
import { useNight } from '../slide/useNight.ts'

const { $page } = useSlideContext()

/** Slidev owns the slide element, so this child toggles its `night` class. */
const inside = useTemplateRef('inside')
const isNight = useNight()
watch([inside, isNight], () => inside.value?.parentElement?.classList.toggle('night', isNight.value), { flush: 'post' })
</script>

<template>
  <i ref="inside" hidden :data-print-clicks="printClicksBySlide.get($page)?.join()" />
  <SlideFooter />
</template>
