<script setup lang="ts">
import type { StepDrawing } from '#scenes/shapes'
import type { PlaybackState } from '../protocol.ts'
import { onMounted, onUnmounted, watch } from 'vue'
import { resolveLanguage } from '#client/messages'
import { getInteractiveMessages } from '../i18n.ts'
import LiveStage from '../LiveStage.vue'
import PlaybackBar from '../PlaybackBar.vue'
import { useLiveClusterClass } from '../useLiveClusterClass.ts'
import { useRealClusterSteps } from './useRealClusterSteps.ts'

/** A read-only view of a real cluster. You change the cluster from your own terminal. */
defineOptions({ inheritAttrs: false })
const props = defineProps<{
  /** The scene step that it replaces: `node-lost/3`. */
  beginning: string
  /** That step's drawing, shown until the cluster responds. */
  drawing?: StepDrawing
  language: string
  /** Portrait layout. */
  isTall?: boolean
  /** There is no slide to return to. */
  isAlone?: boolean
  /** Playback state mirrored from another window. */
  shown?: PlaybackState
}>()
const emit = defineEmits<{ back: []; show: [shown: PlaybackState] }>()

const language = resolveLanguage(props.language)
const t = getInteractiveMessages(language)
const { view, problem, isEnded, behind, goLive, said, go, setPace, follow } = useRealClusterSteps(props.beginning, {
  language,
  isTall: props.isTall,
})

watch(
  () => props.shown,
  shown => shown && !shown.resumes && follow(shown),
  { immediate: true },
)
function onKey({ key }: KeyboardEvent) {
  if (key === 'End') goLive()
}
useLiveClusterClass()
onMounted(() => document.addEventListener('keydown', onKey))
onUnmounted(() => document.removeEventListener('keydown', onKey))
watch(view, now => now?.leads && emit('show', { moment: now.moment, pace: now.pace }))
</script>

<template>
  <figure
    class="scene view-scene live-cluster"
    :class="{ tall: isTall }"
    :data-ready="view ? '' : undefined"
    :aria-label="t('your-cluster')"
    data-keeps-keys
    @keydown.stop="$event.key === 'Escape' ? emit('back') : onKey($event)"
    @pointerdown.stop
    @touchstart.stop
    @click.stop
  >
    <LiveStage :view="view" :initial-drawing="drawing" :is-tall="isTall" :t="t" />
    <p class="said" :class="{ problem: isEnded || problem }" role="status">
      {{ isEnded ? t('ended') : problem || (view ? said || t('read-only') : t('starting')) }}
    </p>
    <button v-if="behind" type="button" class="behind" @click="goLive">
      {{ t('lagging', behind) }}
    </button>
    <PlaybackBar v-if="view" :view="view" :t="t" :is-alone="isAlone" @go="go" @pace="setPace" @back="emit('back')" />
  </figure>
</template>

<style scoped>
.said {
  position: absolute;
  right: 0;
  bottom: 20px;
  left: 0;
  display: -webkit-box;
  overflow: hidden;
  margin: 0;
  -webkit-box-orient: vertical;
  -webkit-line-clamp: 2;
  color: var(--ink-soft);
  font: 500 16px/22px var(--font-sans);
  overflow-wrap: anywhere;
}

.problem {
  color: var(--failure);
}

.tall .said {
  position: static;
  min-height: 44px;
}
.behind {
  position: absolute;
  z-index: 1;
  bottom: 66px;
  left: 0;
  padding: 2px 10px;
  border: 0;
  border-radius: var(--radius);
  background: var(--ink);
  color: var(--paper);
  font: 500 15px/24px var(--font-sans);
  cursor: pointer;
}
</style>
