<script setup lang="ts">
import { getDeckLanguage } from '../../packages/client/src/slide/deck-language.ts'
import SteppedIllustration from '../../packages/scenes/src/illustration/SteppedIllustration.vue'
import { drawEtcdKeys } from '../../talk/components/illustrations/etcd-keys.ts'

/** How etcd stores an object, and why it needs a backup. */
const { view } = defineProps<{
  /** Adds a step in the middle, where one of three members fails. */
  view?: 'members'
}>()
</script>

<template>
  <SteppedIllustration
    :name="view ? `EtcdKeys/${view}` : 'EtcdKeys'"
    :frames="drawEtcdKeys(getDeckLanguage(), false, view)"
  />
</template>
