<script setup lang="ts">
import { getDeckLanguage } from '../../packages/client/src/slide/deck-language.ts'
import SteppedIllustration from '../../packages/scenes/src/illustration/SteppedIllustration.vue'
import { drawStaticPods } from '../../talk/components/illustrations/static-pods.ts'

/** How the kubelet starts the control plane from files. */
</script>

<template>
  <SteppedIllustration name="StaticPods" :frames="drawStaticPods(getDeckLanguage())" />
</template>
