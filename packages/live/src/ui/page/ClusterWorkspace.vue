<script setup lang="ts">
import type { Language } from '#client/translate'
import type { ClusterClient } from '../cluster-client.ts'
import { refAutoReset, useElementBounding, useFocusWithin, useMediaQuery } from '@vueuse/core'
import { computed, onUnmounted, ref, useTemplateRef, watch } from 'vue'
import ClusterStage from '../ClusterStage.vue'
import { getInteractiveMessages } from '../i18n.ts'
import PlaybackBar from '../PlaybackBar.vue'
import { releaseCluster } from '../prepared-cluster.ts'
import ShareDialog from '../ShareDialog.vue'
import { useButtonFocus } from '../useButtonFocus.ts'
import { usePlaybackActions } from '../usePlaybackActions.ts'
import { useKeyboardViewport } from './useKeyboardViewport.ts'
import { useWorkspaceLayout } from './useWorkspaceLayout.ts'
import WorkspaceTabs from './WorkspaceTabs.vue'
import WorkspaceTerminal from './WorkspaceTerminal.vue'
import './workspace.css'

type Pane = 'terminal' | 'cluster' | 'objects' | 'hints'

/** The layout of `play/`: a heading and the cluster beside a terminal. On a phone, tabs show one pane at a time. */
const props = defineProps<{ cluster: ClusterClient; language: Language; hasObjects?: boolean; hasHints?: boolean }>()
const emit = defineEmits<{ command: [] }>()
defineSlots<{ default: () => unknown; objects?: () => unknown; hints?: () => unknown }>()

const t = getInteractiveMessages(props.language)
const { view, hasFailed, ask } = props.cluster
const { seek, shared, share } = usePlaybackActions(props.cluster)
onUnmounted(() => releaseCluster(props.cluster))

const { height: headingHeight } = useElementBounding(useTemplateRef('heading'))
const { isPhone, isTall, isScrolling, terminalWidth, zoom } = useWorkspaceLayout(headingHeight)
watch(isTall, () => ask('setLayout', { isTall: isTall.value }))

const terminal = useTemplateRef('terminal')
const { trackPointerType, keepFocus } = useButtonFocus(() => terminal.value?.focus())
const isTouch = useMediaQuery('(pointer: coarse)')
const { focused } = useFocusWithin(computed(() => terminal.value?.$el as HTMLElement | undefined))
const keyboardViewport = useKeyboardViewport(computed(() => isTouch.value && focused.value))

const panes = computed<Pane[]>(() => [
  ...(isPhone.value ? (['terminal'] as const) : []),
  'cluster',
  ...(props.hasObjects ? (['objects'] as const) : []),
  ...(props.hasHints && isPhone.value ? (['hints'] as const) : []),
])
/** A link to the playground is about its cluster, while an exercise starts with a command. */
const chosenPane = ref<Pane>(props.hasObjects || props.hasHints ? 'terminal' : 'cluster')
const pane = computed<Pane>({
  get() {
    // The cluster's pane has the error.
    if (hasFailed.value && !view.value) return 'cluster'
    if (isPhone.value && keyboardViewport.value) return 'terminal'
    return panes.value.includes(chosenPane.value) ? chosenPane.value : 'cluster'
  },
  set: value => (chosenPane.value = value),
})
function showOnPhone(name: Pane) {
  if (isPhone.value) chosenPane.value = name
}

function onCommand() {
  // Closing the keyboard uncovers the pane in which the cluster reacts.
  if (isPhone.value && keyboardViewport.value && chosenPane.value !== 'terminal') terminal.value?.blur()
  emit('command')
}

/** A switch's icon shows what a click does, so the result of an inspection is also put in words. */
const finding = refAutoReset('', 4_000)
function reportSwitch(id: string) {
  const found = view.value?.switches.find(each => each.id === id)
  if (found) finding.value = t(`state-${found.state}`, { name: found.isNode ? id : t(id) })
}

const style = computed(() => ({
  '--terminal-width': `${terminalWidth.value}px`,
  ...(keyboardViewport.value && {
    'top': `${keyboardViewport.value.top}px`,
    '--workspace-height': `${keyboardViewport.value.height}px`,
  }),
}))

defineExpose({ put: (text: string) => terminal.value?.put(text), showHints: () => showOnPhone('hints') })
</script>

<template>
  <main
    class="workspace live-cluster"
    :class="{ phone: isPhone, scrolling: isScrolling, typing: keyboardViewport }"
    :data-pane="pane"
    :data-ready="view ? '' : undefined"
    :style="style"
    @pointerdown="trackPointerType"
    @mousedown="keepFocus"
  >
    <div class="workspace-column">
      <div class="workspace-heading">
        <div ref="heading">
          <slot />
          <slot v-if="hasHints && !isPhone" name="hints" />
        </div>
      </div>
      <WorkspaceTabs v-if="panes.length > 1" v-model="pane" class="workspace-tabs" :panes="panes" :t="t" />
      <div class="workspace-panes">
        <section class="cluster-pane" :aria-label="t('cluster')">
          <div class="scene view-scene" :class="{ tall: isTall }" :style="{ zoom }">
            <ClusterStage :cluster="cluster" :is-tall="isTall" :t="t" @inspected="reportSwitch" />
          </div>
        </section>
        <section v-if="pane === 'objects' || pane === 'hints'" class="text-pane" tabindex="0" :aria-label="t(pane)">
          <slot :name="pane" />
        </section>
        <p class="workspace-finding" role="status">{{ finding }}</p>
      </div>
      <div class="workspace-time" :class="{ tall: isTall }">
        <PlaybackBar
          v-if="view"
          :view="view"
          :t="t"
          is-alone
          @go="seek"
          @pace="pace => ask('pace', pace)"
          @leap="ask('leap', null)"
          @share="share"
        />
      </div>
    </div>
    <WorkspaceTerminal
      ref="terminal"
      :cluster="cluster"
      :t="t"
      :is-collapsed="isPhone && pane !== 'terminal'"
      :has-completion-bar="isPhone || isTouch"
      :is-touch="isTouch"
      @command="onCommand"
      @expand="showOnPhone('terminal')"
    />
    <ShareDialog v-if="shared" v-bind="shared" :t="t" @close="shared = undefined" />
  </main>
</template>
