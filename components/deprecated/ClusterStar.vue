<script setup lang="ts">
import ClusterStrand from '../illustrations/ClusterStrand.vue'

/** The cover image of an earlier release. Slides that still use it get the current one. */
</script>

<template>
  <div class="cluster-star">
    <ClusterStrand view="whole" />
  </div>
</template>

<style>
.cluster-star {
  position: relative;
  width: 100%;
  aspect-ratio: 980 / 552;
}
</style>
