<script setup lang="ts">
import type { PlaybackState, ShellState } from './protocol.ts'
import { getInteractiveMessages } from './i18n.ts'
import LiveCluster from './LiveCluster.vue'
import PortraitOverlay from './PortraitOverlay.vue'

/** The live cluster in portrait layout. */
const props = defineProps<{
  beginning: string
  language: string
  isRest?: boolean
  shown?: PlaybackState
  shell?: ShellState
}>()
const emit = defineEmits<{ back: []; show: [shown: PlaybackState]; shell: [shell: ShellState] }>()

const t = getInteractiveMessages(props.language)
</script>

<template>
  <PortraitOverlay :heading="t('yours')">
    <LiveCluster
      v-bind="props"
      is-tall
      @back="emit('back')"
      @show="shown => emit('show', shown)"
      @shell="shell => emit('shell', shell)"
    />
  </PortraitOverlay>
</template>
