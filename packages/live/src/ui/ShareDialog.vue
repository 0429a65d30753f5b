<script setup lang="ts">
import type { FormatMessage } from './i18n.ts'
import { encode } from 'uqr'
import { computed, onBeforeUnmount, onMounted, useTemplateRef } from 'vue'

/** Shows a cluster link as text and as a QR code for the audience. */
const props = defineProps<{
  /** Omitted if the cluster is too large for a link. */
  address?: string
  /** A shorter URL that keeps the QR code scannable. */
  brief?: string
  isCopied: boolean
  t: FormatMessage
}>()
const emit = defineEmits<{ close: [] }>()

/** The longest URL whose QR code a phone can scan from a projection. */
const MAX_QR_LENGTH = 1_600

const qrCode = computed(() => {
  if (!props.brief || props.brief.length > MAX_QR_LENGTH) return undefined
  const { data, size } = encode(props.brief, { border: 2 })
  return {
    size,
    path: data.flatMap((row, y) => row.flatMap((isDark, x) => (isDark ? [`M${x} ${y}h1v1h-1z`] : []))).join(''),
  }
})

const field = useTemplateRef('field')
const opener = document.activeElement as HTMLElement | null
onMounted(() => field.value?.focus({ preventScroll: true }))
onBeforeUnmount(() => opener?.focus({ preventScroll: true }))
</script>

<template>
  <div class="live-window shared-link" role="dialog" :aria-label="t('share')" @keydown.esc.stop="emit('close')">
    <svg v-if="qrCode" :viewBox="`0 0 ${qrCode.size} ${qrCode.size}`" role="img" :aria-label="address">
      <path :d="qrCode.path" />
    </svg>
    <p role="status">
      {{ t(!address ? 'link-too-large' : isCopied ? 'link-copied' : 'link-ready') }}
    </p>
    <input
      v-if="address"
      ref="field"
      :value="address"
      readonly
      :aria-label="t('share')"
      @focus="($event.target as HTMLInputElement).select()"
    />
    <button type="button" @click="emit('close')">
      {{ t('close') }}
    </button>
  </div>
</template>

<style scoped>
.shared-link {
  z-index: 4;
  inset: 0 0 auto auto;
  gap: 8px;
  width: 330px;
  padding: 12px;
  font-size: 16px;
}

.tall .shared-link {
  position: fixed;
  inset: 12px 12px auto auto;
}

svg {
  width: 100%;
  background: #fff;
  shape-rendering: crispEdges;
}

p {
  margin: 0;
}

input,
button {
  padding: 6px 8px;
  font: 500 14px/20px var(--font-sans);
}
</style>
