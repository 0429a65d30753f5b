<script setup lang="ts">
import DiagramTag from '../packages/client/src/diagram/Diagram.vue'

// The web editor renders this tag too, so its code is in the client. Its other props fall through.
defineProps<{ name: string }>()
</script>

<template>
  <DiagramTag :name />
</template>
