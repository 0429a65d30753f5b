<script setup lang="ts">
import type { Language } from '#client/translate'
import { onMounted, ref } from 'vue'
import { setPlace } from '#client/site'
import { getInteractiveMessages } from '../i18n.ts'
import { openCluster, takeCluster } from '../prepared-cluster.ts'
import ClusterWorkspace from './ClusterWorkspace.vue'
import { useWorkspaceLayout } from './useWorkspaceLayout.ts'

/** A cluster without a goal. */
const props = defineProps<{
  /** The initial scene step: `node-lost/3`. */
  beginning: string
  /** A link whose cluster is opened instead. */
  link: string
  language: Language
}>()

const t = getInteractiveMessages(props.language)
const options = { language: props.language, isTall: useWorkspaceLayout().isTall.value }
const { cluster, begun } = props.link
  ? openCluster(props.link, props.beginning, options)
  : takeCluster(props.beginning, options, false)

const label = props.link ? undefined : t('live', { step: Number(props.beginning.split('/')[1]) + 1 })
const linkError = ref('')
document.title = t('yours')
setPlace({})
onMounted(async () => {
  const error = await begun
  if (error) linkError.value = t(error)
  await cluster.ask('start', {})
})
</script>

<template>
  <ClusterWorkspace class="playground" :cluster="cluster" :language="language" :aria-label="label">
    <div class="workspace-title">
      <h1>{{ t('yours') }}</h1>
      <a class="text-link" href="#tasks">{{ t('to-exercises') }}</a>
    </div>
    <p v-if="linkError" class="error" role="alert">{{ linkError }}</p>
    <p v-else class="intro">{{ t('playground-intro') }}</p>
  </ClusterWorkspace>
</template>

<style scoped>
p {
  margin: 2px 0 6px;
  color: var(--ink-soft);
}

.error {
  color: var(--failure);
  font-weight: 620;
}

.phone .intro {
  display: none;
}
</style>
