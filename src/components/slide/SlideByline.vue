<script setup lang="ts">
import { computed } from 'vue'
import { useNav, useSlideContext } from './client.ts'
import { getFrontmatter } from './frontmatter.ts'
import { useByline } from './useByline.ts'

/** The top line of the cover and the closing slide: authors and date, then the logo and the footer's text. */
const { $frontmatter } = useSlideContext()
const { slides } = useNav()
const { authors, date } = useByline()
const text = computed(() => slides.value[0] && getFrontmatter(slides.value[0]).footer)
</script>

<template>
  <div class="slide-byline">
    <p class="cover-imprint">
      <b v-if="authors">{{ authors }}</b>
      <span v-if="date">{{ date }}</span>
      <span v-if="$frontmatter.credit">{{ $frontmatter.credit }}</span>
    </p>
    <i class="slide-logo" />
    <p v-if="text" class="byline-text">
      {{ text }}
    </p>
  </div>
</template>
