<script setup lang="ts">
import { computed } from 'vue'
import { useNav } from './client.ts'
import { getFrontmatter } from './frontmatter.ts'

/** The top line of the cover and the closing slide: its content, then the logo and the footer's text. */
const { slides } = useNav()
const text = computed(() => slides.value[0] && getFrontmatter(slides.value[0]).footer)
</script>

<template>
  <div class="slide-byline">
    <slot />
    <i class="slide-logo" />
    <p v-if="text" class="byline-text">
      {{ text }}
    </p>
  </div>
</template>
