<script setup lang="ts">
import { encode } from 'uqr'
import { computed } from 'vue'

/** Renders a URL as a QR code. */
const props = defineProps<{ address: string }>()

const code = computed(() => {
  const { data, size } = encode(props.address, { border: 2 })
  return {
    size,
    path: data.flatMap((row, y) => row.flatMap((isDark, x) => (isDark ? [`M${x} ${y}h1v1h-1z`] : []))).join(''),
  }
})
</script>

<template>
  <svg class="qr-code" :viewBox="`0 0 ${code.size} ${code.size}`" role="img" :aria-label="address">
    <path :d="code.path" />
  </svg>
</template>

<style scoped>
.qr-code {
  display: block;
  background: #fff;
  fill: #000;
  shape-rendering: crispEdges;
}
</style>
