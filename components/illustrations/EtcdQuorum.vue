<script setup lang="ts">
import { getDeckLanguage } from '../../packages/client/src/slide/deck-language.ts'
import SteppedIllustration from '../../packages/scenes/src/illustration/SteppedIllustration.vue'
import { drawEtcdQuorum } from '../../talk/components/illustrations/etcd-quorum.ts'

/** Three etcd members that fail one after the other. */
</script>

<template>
  <SteppedIllustration name="EtcdQuorum" :frames="drawEtcdQuorum(getDeckLanguage())" />
</template>
