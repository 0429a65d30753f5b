<script setup lang="ts">
import type { ActorName } from '#kubernetes/drawing'
import type { ActorLabels } from './describe-effects.ts'
import type { CommandEffects } from './sessions.ts'
import { computed } from 'vue'
import { getMessages } from '#kubernetes/drawing'

/** A small control plane diagram. The components that act are highlighted in turn, each with what it does. */
const props = defineProps<{ said: ActorLabels; pods: CommandEffects['pods']; language: string }>()

const t = getMessages('illustrations.lab', props.language)

/** In the order in which the components are triggered. Units are px. */
const places: [who: ActorName, x: number, y: number, width: number][] = [
  ['kubectl', 1, 64, 124],
  ['kube-apiserver', 166, 64, 434],
  ['kube-controller-manager', 166, 7, 226],
  ['kube-scheduler', 400, 7, 200],
  ['kubelet', 632, 64, 228],
]
const height = 46

/** Includes the symbol. */
const estimateLabelWidth = (name: string) => 24 + name.length * 9.2
const badges = computed(() =>
  places.map(([who, x, y, width], order) => {
    const [name, does] = [t(`components.${who}`), props.said[who]]
    return { who, x, y, width, order, name, does, start: does ? x + 9 : x + (width - estimateLabelWidth(name)) / 2 }
  }),
)
/** Arrows from each client to the API server. */
const lines = [
  ['kubectl', 'M126 87H158', 'M166 87l-9 -5v10z'],
  ['kube-controller-manager', 'M279 53V56', 'M279 64l-5 -8h10z'],
  ['kube-scheduler', 'M500 53V56', 'M500 64l-5 -8h10z'],
  ['kubelet', 'M632 87H609', 'M600 87l9 -5v10z'],
] as const
const hexagons = computed(() =>
  Array.from({ length: Math.max(3, props.pods.ready + (props.pods.broken ?? 0)) }, (_, at) => ({
    at,
    x: 746 + (at - (Math.max(3, props.pods.ready + (props.pods.broken ?? 0)) - 1) / 2) * 48,
    is: at < props.pods.ready ? 'ready' : at < props.pods.ready + (props.pods.broken ?? 0) ? 'broken' : 'none',
  })),
)
</script>

<template>
  <svg
    class="lab-diagram"
    viewBox="0 0 868 118"
    width="868"
    height="118"
    role="img"
    :aria-label="badges.map(({ name, does }) => (does ? `${name}: ${does}` : name)).join('. ')"
  >
    <rect class="area" x="158" y="1" width="450" height="116" rx="6" />
    <rect class="area" x="624" y="1" width="243" height="116" rx="6" />
    <g
      v-for="[who, way, head] of lines"
      :key="who"
      class="line"
      :class="{ lit: said[who] }"
      :style="{ '--hue': `var(--actor-${who})` }"
    >
      <path :d="way" />
      <path class="head" :d="head" />
    </g>
    <path
      v-for="{ at, x, is } of hexagons"
      :key="`pod-${at}`"
      class="pod"
      :class="is"
      :d="`M${x} 12l15.6 9v18l-15.6 9l-15.6 -9v-18z`"
    />
    <path
      v-for="{ at, x } of hexagons.filter(({ is }) => is === 'broken')"
      :key="`cross-${at}`"
      class="cross"
      :d="`M${x - 6} 24l12 12m0 -12l-12 12`"
    />
    <g
      v-for="{ who, x, y, width, order, name, does, start } of badges"
      :key="who"
      class="sign"
      :class="{ lit: does }"
      :style="{ '--hue': `var(--actor-${who})`, '--on': `var(--actor-${who}-ink)`, '--order': order }"
    >
      <rect :x="x" :y="y" :width="width" :height="height" rx="6" />
      <slot name="symbol" :actor="who" :x="start" :y="y + (does ? 4 : 14)" />
      <text :x="start + 24" :y="y + (does ? 19 : 29.5)">{{ name }}</text>
      <text v-if="does" class="does" :x="x + 9" :y="y + 39.5">{{ does }}</text>
    </g>
  </svg>
</template>

<style>
.lab-diagram {
  display: block;
  overflow: visible;
  font: 600 18px var(--font-sans);
  letter-spacing: -0.01em;
}

.lab-diagram .area {
  fill: var(--raised);
  stroke: var(--line-strong);
  stroke-width: var(--line-weight);
}

.lab-diagram .sign {
  color: var(--ink-soft);
}

.lab-diagram .sign rect {
  fill: var(--paper);
  stroke: var(--line-strong);
  stroke-width: var(--line-weight);
}

.lab-diagram text {
  fill: currentColor;
}

.lab-diagram .does {
  font-weight: 500;
}

.lab-diagram .sign.lit {
  color: var(--on);
}

.lab-diagram .sign.lit rect {
  fill: var(--hue);
  stroke: var(--hue);
}

.lab-diagram .line path {
  fill: none;
  stroke: var(--line-strong);
  stroke-width: var(--line-weight);
}

.lab-diagram .line.lit path {
  stroke: var(--hue);
  stroke-width: 3px;
}

.lab-diagram .pod {
  fill: var(--actor-kubelet);
}

.lab-diagram .pod:is(.none, .broken) {
  fill: none;
  stroke: var(--line-strong);
  stroke-width: var(--line-weight);
  stroke-dasharray: 4 3;
}

.lab-diagram .pod.broken,
.lab-diagram .cross {
  fill: none;
  stroke: var(--failure);
  stroke-width: 2.5px;
}

.lab-diagram .line .head {
  fill: var(--line-strong);
  stroke: none;
}

.lab-diagram .line.lit .head {
  fill: var(--hue);
  stroke: none;
}

/* Highlight the components in the order in which they are triggered. */
@media (prefers-reduced-motion: no-preference) {
  .lab-diagram .sign.lit {
    animation: lab-badge-in 300ms var(--ease) calc(var(--order) * 350ms) backwards;
  }
}

@keyframes lab-badge-in {
  from {
    opacity: 0.25;
  }
}
</style>
