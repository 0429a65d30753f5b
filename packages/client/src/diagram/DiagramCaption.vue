<script setup lang="ts">
import type { DiagramStepCaption } from '../drawing-registry.ts'
import { getSymbolColour } from '#diagrams/symbols'
import ActorSymbol from '../slide/ActorSymbol.vue'
import { CaptionText } from '../slide/CaptionText.ts'

/** A step's caption: the actor, in its colour, and what it does. */
defineProps<{ caption: DiagramStepCaption }>()
</script>

<template>
  <ActorSymbol v-if="caption.actor" :name="caption.actor" :size="24" /> <b
    v-if="caption.name"
    :style="{ color: caption.actor && getSymbolColour(caption.actor) }"
    ><CaptionText :text="caption.name"
  /></b> <CaptionText :text="caption.words" />
</template>
