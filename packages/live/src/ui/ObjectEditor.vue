<script setup lang="ts">
import type { RenderedPart } from '#scenes/shapes'
import type { EditableField } from '../editable-fields.ts'
import type { ClusterClient } from './cluster-client.ts'
import type { FormatMessage } from './i18n.ts'
import { computed, nextTick, ref, shallowRef, useTemplateRef } from 'vue'

/** Edits an object's spec on its card, and shows any API server error verbatim. */
const props = defineProps<{
  parts: ReadonlyMap<string, RenderedPart>
  /** Width of the cluster view in px. */
  width: number
  t: FormatMessage
  ask: ClusterClient['ask']
}>()

const cards = computed(() =>
  [...props.parts.values()].filter(({ id }) => /^(?:Deployment|ReplicaSet|DaemonSet|Pod)\//.test(id)),
)
const open = shallowRef<{ card: string; fields: [EditableField, string][]; opener: HTMLElement }>()
/** A rejected value stays in its field until it is corrected. */
const values = ref<Partial<Record<EditableField, string>>>({})
const refusal = shallowRef<{ field: EditableField; words: string }>()
const form = useTemplateRef('form')

const getBoxStyle = ({ x, y, w, h }: RenderedPart) => ({
  left: `${x}px`,
  top: `${y}px`,
  width: `${w}px`,
  height: `${h}px`,
})
const formStyle = computed(() => {
  const part = props.parts.get(open.value?.card ?? '')
  // Some API server errors are long.
  const width = Math.min(props.width, refusal.value && refusal.value.words.length > 160 ? 620 : 330)
  return (
    part && {
      'left': `${Math.min(part.x, props.width - width)}px`,
      'top': `${part.y + part.h + 10}px`,
      'width': `${width}px`,
      '--card-height': `${part.h}px`,
    }
  )
})

async function openEditor(card: string) {
  // Focus returns to the card for keyboard users, and to the terminal after a click.
  const opener = document.activeElement as HTMLElement
  refusal.value = undefined
  const fields = Object.entries(await props.ask('fields', card)) as [EditableField, string][]
  open.value = fields.length ? { card, fields, opener } : undefined
  values.value = Object.fromEntries(fields)
  await nextTick()
  form.value?.querySelector('input')?.select()
}

/** Saves the changed fields in order, stopping at the first error. */
async function save() {
  const { card, fields } = open.value!
  for (const [field, before] of fields) {
    const value = values.value[field]!.trim()
    const words = value === before ? undefined : await props.ask('edit', { card, field, value })
    refusal.value = words ? { field, words } : undefined
    if (words) {
      await nextTick()
      form.value?.querySelector<HTMLElement>('[aria-invalid=true]')?.focus()
      return
    }
  }
  close()
}

function close() {
  open.value?.opener.focus({ preventScroll: true })
  open.value = undefined
}
</script>

<template>
  <button
    v-for="part of cards"
    :key="part.id"
    class="card-button"
    type="button"
    :style="getBoxStyle(part)"
    :aria-label="t('edit', { name: part.id.replace('/', ' ') })"
    :title="t('edit', { name: part.id.replace('/', ' ') })"
    :aria-expanded="open?.card === part.id"
    @click="openEditor(part.id)"
  />
  <form
    v-if="open && formStyle"
    ref="form"
    class="live-window card-form"
    :style="formStyle"
    @submit.prevent="save"
    @keydown.esc.stop="close"
  >
    <label v-for="[field] of open.fields" :key="field">
      <span>{{ t(field) }}</span>
      <input
        v-model="values[field]"
        spellcheck="false"
        autocapitalize="off"
        autocomplete="off"
        enterkeyhint="done"
        :inputmode="field === 'replicas' ? 'numeric' : undefined"
        :aria-invalid="refusal?.field === field"
      />
    </label>
    <p v-if="refusal" class="refusal" role="alert">
      {{ refusal.words }}
    </p>
    <p class="ways-out">
      <button type="submit">
        {{ t('save') }}
      </button>
      <button type="button" @click="close">
        {{ t('close') }}
      </button>
    </p>
  </form>
</template>

<style scoped>
.card-button {
  position: absolute;
  padding: 0;
  border: 0;
  border-radius: 8px;
  background: none;
  cursor: text;
}

.card-button:is(:hover, [aria-expanded='true']) {
  box-shadow: 0 0 0 2px var(--actor-kubectl);
}

.card-button:focus-visible {
  outline: 2.5px solid var(--ink);
}

.card-form {
  z-index: 3;
  gap: 6px;
  max-height: 300px;
  overflow: auto;
  padding: 10px 12px;
}

label {
  display: grid;
  grid-template-columns: 140px 1fr;
  align-items: center;
  font-size: 16px;
}

input {
  padding: 3px 8px;
  font: 500 16px/22px var(--font-mono);
}

input:focus-visible {
  outline: 2px solid var(--actor-kubectl);
}

input[aria-invalid='true'] {
  border-color: var(--failure);
  background: var(--failure);
  color: var(--failure-ink);
}

.refusal {
  margin: 2px 0 0;
  color: var(--failure);
  font-size: 16px;
  font-weight: 600;
  line-height: 21px;
  overflow-wrap: anywhere;
}

.refusal::before {
  content: '✕ ';
}

.ways-out {
  display: flex;
  gap: 8px;
  margin: 2px 0 0;
}

.ways-out button {
  min-height: 34px;
  padding: 0 14px;
  font: 600 16px/20px var(--font-sans);
  cursor: pointer;
}

.ways-out [type='submit'] {
  border-color: var(--ink);
  background: var(--ink);
  color: var(--paper);
}

.tall .ways-out button {
  min-height: 44px;
}
</style>
