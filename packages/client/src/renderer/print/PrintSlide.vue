<script setup lang="ts">
import type { Component } from 'vue'
import type { HtmlSlide } from '../render-slide.ts'
import { ref } from 'vue'
import PrintPage from './PrintPage.vue'

/** A slide's pages: one with everything revealed, or one per click. */
defineProps<{ slide: HtmlSlide; no: number; components: Record<string, Component>; withClicks: boolean }>()

const clicks = ref(0)
</script>

<template>
  <PrintPage :slide :no :components :click="withClicks ? 0 : Infinity" @clicks="clicks = $event" />
  <template v-if="withClicks">
    <PrintPage v-for="click in clicks" :key="click" :slide :no :components :click />
  </template>
</template>
