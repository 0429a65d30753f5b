<script setup lang="ts">
import ArticleText from './ArticleText.vue'
import EdgeNavigation from './EdgeNavigation.vue'
import GlossaryTooltip from './GlossaryTooltip.vue'
import TouchToolbar from './TouchToolbar.vue'
</script>

<template>
  <TouchToolbar />
  <EdgeNavigation />
  <ArticleText />
  <GlossaryTooltip />
</template>
