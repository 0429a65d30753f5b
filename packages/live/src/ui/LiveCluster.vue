<script setup lang="ts">
import type { StepDrawing } from '#scenes/shapes'
import type { PreparedCluster } from './prepared-cluster.ts'
import type { PlaybackState, ShellState } from './protocol.ts'
import { computed, onBeforeUnmount, onMounted, onUnmounted, ref, useTemplateRef, watch } from 'vue'
import { resolveLanguage } from '#client/messages'
import ClusterStage from './ClusterStage.vue'
import ClusterTerminal from './ClusterTerminal.vue'
import { isServed } from './host-connection.ts'
import { getInteractiveMessages } from './i18n.ts'
import PlaybackBar from './PlaybackBar.vue'
import { releaseCluster, takeCluster } from './prepared-cluster.ts'
import { isClusterInUse } from './session-store.ts'
import ShareDialog from './ShareDialog.vue'
import { useButtonFocus } from './useButtonFocus.ts'
import { useLiveClusterClass } from './useLiveClusterClass.ts'
import { usePlaybackActions } from './usePlaybackActions.ts'

/** An interactive simulated cluster: you can query it, change it, break it and rewind it. */
const props = defineProps<{
  /** The initial scene step: `node-lost/3`. */
  beginning: string
  /** That step's drawing, shown until the cluster has started. */
  drawing?: StepDrawing
  language: string
  /** A cluster that the parent has prepared and will start. */
  ready?: Pick<PreparedCluster<string | undefined>, 'cluster' | 'begun'>
  /** The step has no cluster of its own and uses the default one. */
  isRest?: boolean
  /** Portrait layout. */
  isTall?: boolean
  /** Cluster state mirrored from another window. */
  shown?: PlaybackState
  /** Terminal state mirrored from another window. */
  shell?: ShellState
}>()
const emit = defineEmits<{ back: []; show: [shown: PlaybackState]; shell: [shell: ShellState] }>()

const language = resolveLanguage(props.language)
const t = getInteractiveMessages(language)
const look = { language, isTall: props.isTall } as const
const { cluster, begun } = props.ready
  ? { ...props.ready, begun: undefined }
  : takeCluster(props.beginning, look, props.shown !== undefined)
const { view, hasFailed, ask } = cluster

/** A served cluster sends its views to every window, so other windows only need to know that a session exists. */
const isFollower = isServed && props.shown !== undefined && !props.shown.resumes
onBeforeUnmount(() => isServed && !isFollower && !isClusterInUse(props.beginning) && void ask('leave', props.beginning))
onUnmounted(() => releaseCluster(cluster))
/** A cluster that is only prepared isn't published to other windows. */
let isStarted = false
/** While the worker has yet to follow another window, its views are outdated and would take the lead back. */
let pendingFollows = 0
function publishView() {
  if (!view.value?.leads || !isStarted || isFollower || pendingFollows > 0) return

  const { moment, pace, lastChange, placement } = view.value
  emit('show', { moment, pace, lastChange, placement })
}
watch(view, publishView)
watch(
  () => props.shown,
  async shown => {
    if (!shown || !view.value || isServed) return
    pendingFollows += 1
    await ask('follow', { ...shown, wasFollowing: !view.value.leads })
    pendingFollows -= 1
    publishView()
  },
)

const { seek, shared, share } = usePlaybackActions(cluster)

/** Extra height in px of the expanded terminal. The view shrinks by this much, so that nothing is covered. */
const terminalHeight = ref(0)

/** Shown in the terminal until the first command. */
const greeting = computed(() => {
  if (!view.value) return hasFailed.value ? '' : t('starting')

  const isPaused = !props.ready && view.value.pace === 0
  return [props.isRest && t('rest'), isPaused && t('paused')].filter(Boolean).join(' ')
})

const line = useTemplateRef('line')
const { trackPointerType, keepFocus } = useButtonFocus(() => line.value?.focus())

useLiveClusterClass()

defineExpose({ put: (text: string) => line.value?.put(text), isTyping: () => Boolean(line.value?.typed) })

onMounted(async () => {
  await props.ready?.begun
  await begun
  isStarted = true
  // A served cluster keeps running while the slide is remounted, unless the server has restarted.
  const isStillRunning = isServed && props.shown?.resumes && (view.value?.moment.now ?? 0) >= props.shown.moment.now
  if (isFollower || isStillRunning) return

  // A step may be a second before its next change, so its cluster opens paused.
  if (props.shown) await ask('start', { shown: props.shown })
  else if (!props.ready) await ask('pace', 0)
})
</script>

<template>
  <figure
    class="scene view-scene live-cluster"
    :class="{ tall: isTall }"
    :data-ready="view ? '' : undefined"
    :aria-label="ready ? t('yours') : t('live', { step: Number(beginning.split('/')[1]) + 1 })"
    data-keeps-keys
    @keydown.stop="$event.key === 'Escape' && emit('back')"
    @pointerdown.stop="trackPointerType"
    @mousedown="keepFocus"
    @touchstart.stop
    @click.stop
  >
    <ClusterStage
      :cluster="cluster"
      :initial-drawing="drawing"
      :is-tall="isTall"
      :reserved-height="terminalHeight"
      :t="t"
    />
    <ShareDialog v-if="shared" v-bind="shared" :t="t" @close="shared = undefined" />
    <ClusterTerminal
      ref="line"
      :cluster="cluster"
      :greeting="greeting"
      :t="t"
      :is-tall="isTall"
      :shell="shell"
      @grow="height => (terminalHeight = height)"
      @shell="now => emit('shell', now)"
    />
    <PlaybackBar
      v-if="view"
      :view="view"
      :t="t"
      @go="seek"
      @pace="pace => ask('pace', pace)"
      @leap="ask('leap', null)"
      @share="share"
      @back="emit('back')"
    />
  </figure>
</template>
