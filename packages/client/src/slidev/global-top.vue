<script setup lang="ts">
import { defineAsyncComponent } from 'vue'
import ArticleText from '../slide-viewer/ArticleText.vue'
import EdgeNavigation from '../slide-viewer/EdgeNavigation.vue'
import GlossaryTooltip from '../slide-viewer/GlossaryTooltip.vue'
import TouchToolbar from '../slide-viewer/TouchToolbar.vue'
import { usePhoneRemote } from './remote/usePhoneRemote.ts'
import { useLetterbox } from './useLetterbox.ts'
// Not in styles/index.ts, which the print page loads too.
import './viewer-layout.css'
import './print-slide.css'

const PhoneRemote = defineAsyncComponent(() => import('./remote/PhoneRemote.vue'))

/** Reader controls appear only in a built site. Presenters use Slidev's controls. */
const isBuild = !__DEV__
const { isVisible: isRemoteVisible, close: closeRemote } = usePhoneRemote()

useLetterbox()
</script>

<template>
  <TouchToolbar v-if="isBuild" />
  <EdgeNavigation v-if="isBuild" />
  <ArticleText v-if="isBuild" />
  <GlossaryTooltip v-if="isBuild" />
  <PhoneRemote v-if="isRemoteVisible" @close="closeRemote" />
</template>
