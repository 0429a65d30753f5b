<script setup lang="ts">
import LandscapeLayers from '../../talk/components/illustrations/landscape-layers.ts'

/** Deprecated alias of LandscapeLayers. */
</script>

<template>
  <LandscapeLayers />
</template>
