<script setup lang="ts">
import type { ActorName } from '../../packages/diagrams/src/symbols.ts'
import ActorMap from '../../packages/kubernetes/src/slide/ActorMap.vue'

/** A map that shows an actor's position in the cluster. */
defineProps<{
  /** The highlighted actor. */
  at: ActorName
  /** Compact variant for a slide's corner, without labels. */
  mini?: boolean
}>()
</script>

<template>
  <ActorMap :at :mini />
</template>
