<script setup lang="ts">
import type { DiagramStepCaption } from '../drawing-registry.ts'
import { CaptionText } from '../slide/CaptionText.ts'
import ActorSymbol from '../symbols/ActorSymbol.vue'
import { getSymbolColour } from '../symbols/symbols.ts'

/** A step's caption: the actor, in its colour, and what it does. */
defineProps<{ telling: DiagramStepCaption }>()
</script>

<template>
  <ActorSymbol v-if="telling.actor" :name="telling.actor" :size="26" /> <b
    v-if="telling.name"
    :style="{ color: telling.actor && getSymbolColour(telling.actor) }"
    ><CaptionText :text="telling.name"
  /></b> <CaptionText :text="telling.words" />
</template>
