<script setup lang="ts">
import { getDeckLanguage } from '../../packages/client/src/slide/deck-language.ts'
import SteppedIllustration from '../../packages/scenes/src/illustration/SteppedIllustration.vue'
import { drawEtcdKeys } from '../../talk/components/illustrations/etcd-keys.ts'

/** How etcd stores an object, and why it needs a backup. */
</script>

<template>
  <SteppedIllustration name="EtcdKeys" :frames="drawEtcdKeys(getDeckLanguage())" />
</template>
