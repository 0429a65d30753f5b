<script setup lang="ts">
import { computed } from 'vue'
import { getDeckLanguage, useIsSlideActive, useNav, usePortrait, useSlideContext } from '#client/slide'
import { LiveCluster, PortraitCluster } from './lazy-components.ts'
import { useInteractiveMode } from './useInteractiveMode.ts'

/** Lets the T key show a cluster over slide content that isn't a scene. */
const props = defineProps<{
  name: string
  /** The scene step whose cluster opens, such as `node-lost/3`. */
  step?: string
}>()

const { $renderContext } = useSlideContext()
const { isPrintMode } = useNav()
const isActive = useIsSlideActive()
const isOnScreen = computed(
  () => !isPrintMode.value && isActive.value && ['slide', 'presenter'].includes($renderContext.value),
)
const isPortrait = usePortrait(isOnScreen)
const uiLanguage = getDeckLanguage()
const { activeSession, leave, show, showShell } = useInteractiveMode(
  isOnScreen,
  props.name,
  () => props.step,
  () => ({ language: uiLanguage, isTall: isPortrait.value }),
)
</script>

<template>
  <PortraitCluster
    v-if="activeSession && isPortrait"
    :key="activeSession.beginning"
    v-bind="activeSession"
    :language="uiLanguage"
    @back="leave"
    @show="show"
    @shell="showShell"
  />
  <div v-else-if="activeSession" class="over-slide">
    <LiveCluster
      :key="activeSession.beginning"
      v-bind="activeSession"
      :language="uiLanguage"
      @back="leave"
      @show="show"
      @shell="showShell"
    />
  </div>
</template>

<style scoped>
.over-slide {
  position: absolute;
  z-index: 1;
  inset: 0 -16px;
  padding: 0 16px;

  /* The top 2 px may overlap a chapter opener's band. */
  background: linear-gradient(transparent 2px, var(--paper) 2px);
}
</style>
