<script setup lang="ts">
import { computed } from 'vue'
import { useSlideContext } from './client.ts'
import { getCredit } from './footer-content.ts'

/** The slide's credit, unless the footer shows it. */
const { $frontmatter } = useSlideContext()
const credit = computed(() => getCredit($frontmatter, 'layout'))
</script>

<template>
  <div v-if="credit" class="slide-credit">
    <p>{{ credit }}</p>
  </div>
</template>
