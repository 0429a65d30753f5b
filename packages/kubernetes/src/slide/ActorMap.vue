<script setup lang="ts">
import type { ActorName } from '#diagrams/symbols'
import { computed } from 'vue'
import { useMessages, useSlideLinks } from '#client/slide'
import { ActorSymbol } from '#client/widgets'
import { actors, connections } from '#scenes/actors'

const props = defineProps<{
  /** The highlighted actor. */
  at: ActorName
  /** Compact variant for a slide's corner, without labels. */
  mini?: boolean
}>()

const t = useMessages('slide.actor-map')

/** The compact layout mirrors the cluster view: clients, the API server, etcd below it, then a node. */
const MINI_BOXES: Record<ActorName, [x: number, y: number, width: number, height: number]> = {
  'kubectl': [0, 0, 120, 52],
  'kube-controller-manager': [150, 0, 210, 52],
  'cloud-controller-manager': [390, 0, 130, 52],
  'kube-scheduler': [550, 0, 150, 52],
  'kube-apiserver': [0, 72, 700, 76],
  'etcd': [0, 154, 700, 30],
  'kubelet': [336, 214, 106, 70],
  'container-runtime': [456, 214, 106, 70],
  'kube-proxy': [576, 214, 106, 70],
}

const findActorLink = useSlideLinks()
const height = computed(() => (props.mini ? 62 : 46))
/** Labels are larger here than in scenes, so the boxes are wider and further apart. */
const labelPadding = computed(() => (props.mini ? 0 : 16))
const spread = computed(() => (props.mini ? 1 : 1.25))
const places = computed(() =>
  Object.values(actors).map(({ id, name, place, width }) => ({
    id,
    name,
    ...(props.mini
      ? { x: MINI_BOXES[id][0], y: MINI_BOXES[id][1], width: MINI_BOXES[id][2], height: MINI_BOXES[id][3] }
      : {
          x: place.x * spread.value - width / 2 - labelPadding.value,
          y: place.y - height.value / 2,
          width: width + 2 * labelPadding.value,
          height: height.value,
        }),
    centre: { x: place.x * spread.value, y: place.y },
    here: id === props.at,
    link: findActorLink(id),
  })),
)

/** An elbow from the API server (or else from `from`): vertically along a shared trunk, then horizontally. */
function getConnectorPath(from: ActorName, to: ActorName) {
  const [start, end] =
    to === 'kube-apiserver' ? [actors[to].place, actors[from].place] : [actors[from].place, actors[to].place]
  return `M${start.x * spread.value} ${start.y}V${end.y}H${end.x * spread.value}`
}

const lines = computed(() =>
  props.mini
    ? []
    : connections
        .map(([from, to]) => ({
          key: `${from} ${to}`,
          path: getConnectorPath(from, to),
          here: from === props.at || to === props.at,
        }))
        .sort((a, b) => Number(a.here) - Number(b.here)),
)

/** Bounding box of the three components that run on every node. */
const node = computed(() => {
  const inside = places.value.filter(({ id }) => id === 'kubelet' || id === 'container-runtime' || id === 'kube-proxy')
  const left = Math.min(...inside.map(({ x }) => x)) - 8
  const top = Math.min(...inside.map(({ y }) => y)) - (props.mini ? 14 : 38)
  const right = Math.max(...inside.map(({ x, width }) => x + width)) + 8
  const bottom = Math.max(...inside.map(({ y, height }) => y + height)) + 12
  return { x: left, y: top, width: right - left, height: bottom - top }
})

const viewBox = computed(() => {
  const margin = props.mini ? 14 : 3
  const left = Math.min(...places.value.map(({ x }) => x)) - margin
  const top = Math.min(...places.value.map(({ y }) => y)) - margin
  return [
    left,
    top,
    node.value.x + node.value.width + margin - left,
    node.value.y + node.value.height + margin - top,
  ].join(' ')
})

function getColourVariables(id: string) {
  return { '--hue': `var(--actor-${id})`, '--tint': `var(--actor-${id}-soft)`, '--on': `var(--actor-${id}-ink)` }
}

/** Empty if the actor has no slide. */
function getLinkAttributes({ link, name, here }: (typeof places.value)[number]) {
  return link
    ? { 'href': link.href, 'aria-label': `${name}: ${link.title}`, 'aria-current': here ? 'location' : undefined }
    : {}
}
</script>

<template>
  <svg
    class="cluster-map"
    :class="{ mini }"
    role="group"
    :aria-label="`${t('label')}: ${actors[at].name}`"
    :viewBox="viewBox"
  >
    <rect class="node-area" v-bind="node" rx="8" />
    <text v-if="!mini" class="node-name" :x="node.x + 14" :y="node.y + 24">{{ t('every-node') }}</text>
    <path v-for="line of lines" :key="line.key" class="way" :class="{ here: line.here }" :d="line.path" />
    <component
      :is="place.link ? 'a' : 'g'"
      v-for="place of places"
      :key="place.id"
      class="place"
      :class="{ here: place.here }"
      :style="getColourVariables(place.id)"
      v-bind="getLinkAttributes(place)"
      @click="place.link?.go($event)"
    >
      <rect class="sign" :x="place.x" :y="place.y" :width="place.width" :height="place.height" :rx="mini ? 14 : 6" />
      <template v-if="!mini">
        <ActorSymbol
          as="g"
          :name="place.id"
          :plain="place.here"
          :x="place.x + 11"
          :y="place.centre.y - 11"
          :size="22"
        />
        <text :x="place.x + 41" :y="place.centre.y + 6.5">{{ place.name }}</text>
      </template>
    </component>
  </svg>
</template>

<style>
.cluster-map {
  display: block;
  max-width: 100%;
  max-height: 100%;
  overflow: visible;
  font: 560 18.5px var(--font-sans);
}

.cluster-map.mini {
  width: 164px;
  height: 70px;
}

.cluster-map .node-area {
  fill: var(--raised);
}

.cluster-map .node-name {
  fill: var(--ink-soft);
  font-weight: 600;
}

.cluster-map .way {
  fill: none;
  stroke: var(--line-strong);
  stroke-linejoin: round;
  stroke-width: 1.5px;
}

.cluster-map.mini .way {
  stroke: var(--line);
  stroke-width: 6px;
}

.cluster-map .way.here {
  stroke: var(--ink);
  stroke-width: 2.5px;
}

.cluster-map.mini .way.here {
  stroke: var(--ink-soft);
  stroke-width: 8px;
}

.cluster-map .sign {
  fill: var(--paper);
  stroke: var(--line-strong);
  stroke-width: 1.5px;
}

.cluster-map.mini .sign {
  fill: var(--line);
  stroke: var(--paper);
  stroke-width: 6px;
}

.cluster-map text {
  fill: var(--ink);
}

.cluster-map .here .sign,
.cluster-map.mini .here .sign {
  fill: var(--hue);
  stroke: var(--hue);
}

.cluster-map .here text {
  fill: var(--on);
}

.cluster-map .here .actor-symbol {
  color: var(--on) !important;
}

.cluster-map a:is(:hover, :focus-visible) {
  outline: none;
}

.cluster-map a:is(:hover, :focus-visible) .sign {
  stroke: var(--ink);
}

.slidev-layout.podium .cluster-map a {
  text-decoration: none;
}
</style>
