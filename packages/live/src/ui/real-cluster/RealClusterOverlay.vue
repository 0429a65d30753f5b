<script setup lang="ts">
import { computed } from 'vue'
import { getDeckLanguage, useIsSlideActive, useNav, usePortrait, useSlideContext } from '#client/slide'
import { LiveCluster, PortraitCluster } from '../lazy-components.ts'
import { useInteractiveMode } from '../useInteractiveMode.ts'

/** Lets the T key show a real cluster over slide content that isn't a scene. */
const props = defineProps<{ name: string }>()

const { $renderContext } = useSlideContext()
const { isPrintMode } = useNav()
const isActive = useIsSlideActive()
const isOnScreen = computed(
  () => !isPrintMode.value && isActive.value && ['slide', 'presenter'].includes($renderContext.value),
)
const isPortrait = usePortrait(isOnScreen)
const uiLanguage = getDeckLanguage()
const { activeSession, leave, show } = useInteractiveMode(
  isOnScreen,
  props.name,
  () => undefined,
  () => ({ language: uiLanguage, isTall: isPortrait.value }),
)
</script>

<template>
  <PortraitCluster
    v-if="activeSession && isPortrait"
    v-bind="activeSession"
    :language="uiLanguage"
    @back="leave"
    @show="show"
  />
  <div v-else-if="activeSession" class="over-slide">
    <LiveCluster v-bind="activeSession" :language="uiLanguage" @back="leave" @show="show" />
  </div>
</template>

<style scoped>
.over-slide {
  position: absolute;
  z-index: 1;
  inset: 0 -16px;
  padding: 0 16px;
  background: var(--paper);
}
</style>
