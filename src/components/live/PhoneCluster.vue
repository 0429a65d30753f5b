<script setup lang="ts">
import type { Shell, Shown } from './protocol.ts'
import LiveCluster from './LiveCluster.vue'
import PhoneSheet from './PhoneSheet.vue'
import { wordsIn } from './words.ts'

/** A running cluster on a phone held upright. */
const props = defineProps<{
  beginning: string
  language: string
  link?: string
  isAlone?: boolean
  isRest?: boolean
  shown?: Shown
  shell?: Shell
}>()
const emit = defineEmits<{ back: [], show: [shown: Shown], shell: [shell: Shell] }>()

const say = wordsIn(props.language === 'fr' ? 'fr' : 'en')
</script>

<template>
  <PhoneSheet :heading="say('yours')">
    <LiveCluster
      v-bind="props" is-tall @back="emit('back')" @show="shown => emit('show', shown)"
      @shell="shell => emit('shell', shell)"
    />
  </PhoneSheet>
</template>
