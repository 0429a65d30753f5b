<script setup lang="ts">
import { getDeckLanguage } from '../../packages/client/src/slide/deck-language.ts'
import { drawStaticPods } from '../../talk/components/illustrations/static-pods.ts'
import SteppedIllustration from '../../packages/kubernetes/src/illustration/SteppedIllustration.vue'

/** How the kubelet starts the control plane from files. */
</script>

<template>
  <SteppedIllustration name="StaticPods" :frames="drawStaticPods(getDeckLanguage())" />
</template>
