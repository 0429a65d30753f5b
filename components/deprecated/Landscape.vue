<script setup lang="ts">
import LandscapeLayers from '../illustrations/LandscapeLayers.vue'

/** Deprecated alias of LandscapeLayers. */
</script>

<template>
  <LandscapeLayers />
</template>
