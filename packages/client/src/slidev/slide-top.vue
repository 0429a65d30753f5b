<script setup lang="ts">
import { useTemplateRef, watch } from 'vue'
import SlideFooter from '../slide/SlideFooter.vue'
import { useNight } from '../slide/useNight.ts'

/** Slidev owns the slide element, so this child toggles its `night` class. */
const inside = useTemplateRef('inside')
const isNight = useNight()
watch([inside, isNight], () => inside.value?.parentElement?.classList.toggle('night', isNight.value), { flush: 'post' })
</script>

<template>
  <i ref="inside" hidden />
  <SlideFooter />
</template>
