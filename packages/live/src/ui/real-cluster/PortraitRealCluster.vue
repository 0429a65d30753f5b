<script setup lang="ts">
import type { PlaybackState } from '../protocol.ts'
import { getInteractiveMessages } from '../i18n.ts'
import PortraitOverlay from '../PortraitOverlay.vue'
import RealCluster from './RealCluster.vue'

/** A real cluster in portrait layout. */
defineOptions({ inheritAttrs: false })
const props = defineProps<{ beginning: string; language: string; isAlone?: boolean; shown?: PlaybackState }>()
const emit = defineEmits<{ back: []; show: [shown: PlaybackState] }>()

const t = getInteractiveMessages(props.language)
</script>

<template>
  <PortraitOverlay :heading="t('your-cluster')">
    <RealCluster v-bind="props" is-tall @back="emit('back')" @show="shown => emit('show', shown)" />
  </PortraitOverlay>
</template>
