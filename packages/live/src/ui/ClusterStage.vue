<script setup lang="ts">
import type { StepDrawing } from '#scenes/shapes'
import type { ClusterClient } from './cluster-client.ts'
import type { FormatMessage } from './i18n.ts'
import type { SwitchAction } from './switch-action.ts'
import { computed } from 'vue'
import ControlPlaneSwitches from './ControlPlaneSwitches.vue'
import LiveStage from './LiveStage.vue'
import LoadError from './LoadError.vue'
import NodeSilenceTimer from './NodeSilenceTimer.vue'
import NodeSwitches from './NodeSwitches.vue'
import ObjectEditor from './ObjectEditor.vue'

/** The drawing of a simulated cluster, with its switches and editable objects. */
const props = defineProps<{
  cluster: ClusterClient
  initialDrawing?: StepDrawing | undefined
  /** Portrait layout. The parent element must have the class `tall`. */
  isTall?: boolean
  /** Height in px taken by the terminal below. */
  reservedHeight?: number
  t: FormatMessage
}>()
const emit = defineEmits<{ inspected: [id: string] }>()

const { view, hasFailed, ask } = props.cluster
const parts = computed(() => new Map(view.value?.drawing.parts.map(part => [part.id, part])))

async function turn(verb: SwitchAction, id: string) {
  if (verb !== 'inspect') return await ask('turn', { verb, id })
  await ask('inspect', [id])
  emit('inspected', id)
}
</script>

<template>
  <LoadError v-if="hasFailed && !view" class="over-stage" :t="t" />
  <NodeSilenceTimer v-if="view?.silence && isTall" :silence="view.silence" :t="t" />
  <LiveStage :view="view" :initial-drawing="initialDrawing" :is-tall="isTall" :reserved-height="reservedHeight" :t="t">
    <template v-if="view">
      <NodeSwitches :switches="view.switches" :parts="parts" :t="t" :is-tall="isTall" @turn="turn" />
      <ControlPlaneSwitches :switches="view.switches" :parts="parts" :t="t" :is-tall="isTall" @turn="turn" />
      <NodeSilenceTimer v-if="view.silence && !isTall" :silence="view.silence" :t="t" />
      <ObjectEditor :parts="parts" :width="view.size.width" :t="t" :ask="ask" />
    </template>
  </LiveStage>
</template>
