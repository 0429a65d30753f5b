<script setup lang="ts">
import type { RenderedPart } from '#scenes/shapes'
import type { ComponentSwitch } from '../switches.ts'
import type { FormatMessage, MessageKey } from './i18n.ts'
import type { SwitchAction } from './switch-action.ts'
import { getSwitchAction } from './switch-action.ts'
import SwitchIcon from './SwitchIcon.vue'

/**
 * Stops and starts control plane components. All controllers share one switch. In portrait, each switch sits next to
 * its component.
 */
const props = defineProps<{
  switches: readonly ComponentSwitch[]
  parts: ReadonlyMap<string, RenderedPart>
  t: FormatMessage
  isTall?: boolean
}>()
const emit = defineEmits<{ turn: [verb: SwitchAction, id: string] }>()

const BADGE_IDS: Readonly<Record<string, string>> = {
  controllers: 'kube-controller-manager',
  scheduler: 'kube-scheduler',
}

function getSwitchStyle(id: string) {
  const badge = props.parts.get(BADGE_IDS[id] ?? '')
  const { x, y, w } = badge ?? props.parts.get('api')!
  return props.isTall ? { left: `${badge ? x + w + 2 : x + w - 47}px`, top: `${badge ? y : y + 3}px` } : undefined
}
</script>

<template>
  <div class="program-switches" role="group" :aria-label="t('components')">
    <button
      v-for="{ id, state } of switches.filter(one => !one.isNode)"
      :key="id"
      type="button"
      :class="state"
      :style="getSwitchStyle(id)"
      :aria-label="t(getSwitchAction(state), { name: t(id as MessageKey) })"
      :title="t(getSwitchAction(state), { name: t(id as MessageKey) })"
      @click="emit('turn', getSwitchAction(state), id)"
    >
      <SwitchIcon :state="state" />
      <span v-if="!isTall">{{ t(id as MessageKey) }}</span>
    </button>
  </div>
</template>

<style scoped>
.program-switches {
  position: absolute;
  top: 262px;
  left: 0;
  display: grid;
  gap: 4px;
}

button {
  display: flex;
  gap: 8px;
  align-items: center;
  padding: 3px 8px 3px 4px;
  border: 0;
  border-radius: var(--radius);
  background: none;
  color: var(--ink-soft);
  font: 500 18px/26px var(--font-sans);
  cursor: pointer;
}

button:hover {
  background: var(--raised);
  color: var(--ink);
}

button:focus-visible {
  outline: 2.5px solid var(--ink);
}

.off {
  color: var(--failure);
  font-weight: 650;
}

.tall .program-switches {
  position: static;
}

.tall button {
  position: absolute;
  justify-content: center;
  width: 44px;
  height: 44px;
  padding: 0;
  border: 1.5px solid var(--line-strong);
}
</style>
