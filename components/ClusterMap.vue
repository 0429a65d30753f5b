<script setup lang="ts">
import type { ActorName } from '../src/components/symbols/symbols.ts'
import ActorMap from '../src/components/slide/ActorMap.vue'

/** Where an actor stands in the cluster. */
defineProps<{
  /** The actor at hand. */
  at: ActorName
  /** Small, in a slide's corner: boxes without names. */
  mini?: boolean
}>()
</script>

<template>
  <ActorMap :at :mini />
</template>
