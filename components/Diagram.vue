<script setup lang="ts">
// The web editor renders this tag too, so its code and props are in the client.
import DiagramTag from '../packages/client/src/diagram/Diagram.vue'
</script>

<template>
  <DiagramTag />
</template>
