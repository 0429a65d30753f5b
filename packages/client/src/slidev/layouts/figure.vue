<script setup lang="ts">
import { formatItems, shrinkUnit } from '../../slide/format-items.ts'
import SlideFrame from '../../slide/SlideFrame.vue'

defineOptions({ inheritAttrs: false })
</script>

<template>
  <SlideFrame layout="figure" surface="field" :format="node => formatItems(node, { formatName: shrinkUnit })">
    <slot />
  </SlideFrame>
</template>
