<script setup lang="ts">
import type { EditorDiagnostic } from './worker/types.ts'
import { formatProblem } from './i18n.ts'
import { deck } from './slidev-client.ts'

/** The errors that stop every output. The slot follows each one. */
defineProps<{ heading: string }>()
defineSlots<{ default?: (props: { error: EditorDiagnostic }) => unknown }>()
</script>

<template>
  <section v-if="deck?.errors.length" class="failure error-list" role="alert">
    <b>{{ heading }}</b>
    <ul>
      <li v-for="(error, i) of deck.errors" :key="i">
        {{ formatProblem(error) }}
        <slot :error />
      </li>
    </ul>
  </section>
</template>
