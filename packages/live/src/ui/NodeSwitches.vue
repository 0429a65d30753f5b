<script setup lang="ts">
import type { RenderedPart } from '#scenes/shapes'
import type { ComponentSwitch } from '../switches.ts'
import type { FormatMessage } from './i18n.ts'
import type { SwitchAction } from './switch-action.ts'
import { computed } from 'vue'
import { nameHeight } from '#scenes/cluster-parts'
import { measureText } from '#scenes/shapes'
import { getSwitchAction } from './switch-action.ts'
import SwitchIcon from './SwitchIcon.vue'

/** Controls on each node: its name stops or starts it, and the corner icon disconnects it from the API server. */
const props = defineProps<{
  switches: readonly ComponentSwitch[]
  parts: ReadonlyMap<string, RenderedPart>
  t: FormatMessage
  isTall?: boolean
}>()
const emit = defineEmits<{ turn: [verb: SwitchAction, id: string] }>()

const nodes = computed(() =>
  props.switches.flatMap(({ id, isNode, state }) => {
    const part = props.parts.get(id)
    if (!isNode || !part) return []
    const { x, y, w, h } = part
    if (props.isTall) {
      // In portrait, both are touch-sized buttons below the name.
      const top = `${y + h + 4}px`
      return [{ id, state, name: { left: `${x}px`, top }, sign: {}, cut: { left: `${x + 46}px`, top } }]
    }
    const sign = x + w / 2 + (measureText(id) + 25) / 2 + 3
    return [
      {
        id,
        state,
        name: { left: `${x - 2}px`, top: `${y + h - nameHeight + 4}px`, width: `${w + 4}px` },
        sign: { left: `${sign - x + 2}px` },
        cut: { left: `${x + w - 31}px`, top: `${y - 1}px` },
      },
    ]
  }),
)
</script>

<template>
  <div v-for="{ id, state, name, sign, cut } of nodes" :key="id" class="node-switches" :class="state">
    <button
      class="power"
      type="button"
      :style="name"
      :aria-label="t(getSwitchAction(state), { name: id })"
      :title="t(getSwitchAction(state), { name: id })"
      @click="emit('turn', getSwitchAction(state), id)"
    >
      <SwitchIcon :state="state" :style="sign" />
    </button>
    <button
      v-if="state === 'on' || state === 'cut'"
      class="cable"
      type="button"
      :style="cut"
      :aria-pressed="state === 'cut'"
      :aria-label="t(state === 'cut' ? 'heal' : 'cut', { name: id })"
      :title="t(state === 'cut' ? 'heal' : 'cut', { name: id })"
      @click="emit('turn', state === 'cut' ? 'heal' : 'cut', id)"
    >
      <svg viewBox="0 0 16 16" aria-hidden="true">
        <path d="M1 8h4M11 8h4M5 5v6M11 5v6" />
        <path v-if="state === 'cut'" d="M6.5 3l3 10" />
        <path v-else d="M5 8h6" />
      </svg>
    </button>
  </div>
</template>

<style scoped>
button {
  position: absolute;
  padding: 0;
  border: 0;
  border-radius: var(--radius);
  background: none;
  cursor: pointer;
}

button:focus-visible {
  outline: 2.5px solid var(--ink);
}

.power {
  height: 27px;
}

.power:hover {
  box-shadow: 0 0 0 1.5px var(--line-strong);
}

.power > svg {
  position: absolute;
  top: 4px;
}

.cable {
  width: 26px;
  height: 24px;
  border: 1.5px solid var(--line-strong);
  background: var(--paper);
}

:not(.tall) > .live-stage > .node-switches:not(:hover, :focus-within, .cut) .cable {
  opacity: 0;
}

.cable svg {
  display: block;
  width: 100%;
  height: 100%;
  fill: none;
  stroke: var(--ink);
  stroke-width: 1.6;
  stroke-linecap: round;
}

.cut .cable {
  border-color: var(--failure);
  background: var(--failure);
}

.cut .cable svg {
  stroke: var(--failure-ink);
}

.tall .node-switches button {
  display: grid;
  place-items: center;
  width: 43px;
  height: 44px;
  border: 1.5px solid var(--line-strong);
  opacity: 1;
}

.tall .power > svg {
  position: static;
}

.tall .cable svg {
  width: 26px;
  margin: 0 auto;
}
</style>
