<script setup lang="ts">
import type { Language } from '#client/translate'
import { getInteractiveMessages } from '../../i18n.ts'
import { useViewportFit } from '../../useViewportFit.ts'
import PortraitRealCluster from '../PortraitRealCluster.vue'
import RealCluster from '../RealCluster.vue'

const props = defineProps<{ language: Language }>()

const t = getInteractiveMessages(props.language)
document.title = t('your-cluster')
const cluster = { beginning: '', language: props.language, isAlone: true }
const { isTall, zoom } = useViewportFit()
</script>

<template>
  <PortraitRealCluster v-if="isTall" v-bind="cluster" />
  <main v-else :style="{ zoom }">
    <h1>{{ t('your-cluster') }}</h1>
    <RealCluster v-bind="cluster" />
  </main>
</template>
