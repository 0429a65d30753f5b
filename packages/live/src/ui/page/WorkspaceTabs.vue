<script setup lang="ts" generic="Pane extends string">
import type { FormatMessage } from '../i18n.ts'

/** Each pane is named by its message key. */
const props = defineProps<{ panes: readonly Pane[]; t: FormatMessage }>()
const current = defineModel<Pane>({ required: true })

function move(event: KeyboardEvent, step: number) {
  const index = (props.panes.indexOf(current.value) + step + props.panes.length) % props.panes.length
  current.value = props.panes[index]!
  ;(event.currentTarget as HTMLElement).querySelectorAll('button')[index]?.focus()
}
</script>

<template>
  <div role="tablist" :aria-label="t('panes')" @keydown.left="move($event, -1)" @keydown.right="move($event, 1)">
    <button
      v-for="pane of panes"
      :key="pane"
      type="button"
      role="tab"
      :aria-selected="pane === current"
      :tabindex="pane === current ? 0 : -1"
      @click="current = pane"
    >
      {{ t(pane) }}
    </button>
  </div>
</template>

<style scoped>
div {
  display: flex;
  flex: none;
  gap: 20px;
  margin: 0 20px;
  border-bottom: 1px solid var(--line);
}

button {
  min-height: 32px;
  padding: 0;
  border: 0;
  background: none;
  color: var(--ink-soft);
  font: 560 14.5px/20px var(--font-sans);
  cursor: pointer;
}

[aria-selected='true'] {
  box-shadow: inset 0 -2px var(--ink);
  color: var(--ink);
  font-weight: 660;
}

.phone [role='tablist'] {
  gap: 0;
  margin: 0;
}

.phone button {
  flex: 1;
  min-height: 44px;
  font-size: 15px;
  outline-offset: -3px;
}
</style>
