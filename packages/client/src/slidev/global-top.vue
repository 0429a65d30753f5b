<script setup lang="ts">
import { defineAsyncComponent } from 'vue'
import PointerDot from './PointerDot.vue'
import { usePhoneRemote } from './remote/usePhoneRemote.ts'
import { useLetterbox } from './useLetterbox.ts'
// Not in styles/index.ts, which the print page loads too.
import './viewer-layout.css'
import './print-slide.css'

const PhoneRemote = defineAsyncComponent(() => import('./remote/PhoneRemote.vue'))

const { isVisible: isRemoteVisible, close: closeRemote } = usePhoneRemote()

useLetterbox()
</script>

<template>
  <PointerDot />
  <PhoneRemote v-if="isRemoteVisible" @close="closeRemote" />
</template>
