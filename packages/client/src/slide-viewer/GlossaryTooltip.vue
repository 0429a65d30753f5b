<script setup lang="ts">
import { configs, useNav } from '@slidev/client'
import { onMounted, onUnmounted, ref } from 'vue'
import { getDeckLanguage } from '../slide/deck-language.ts'
import { LONG_PRESS_MS } from './gestures.ts'
import { findWordAtPoint } from './word-at-point.ts'

/** Shows a term's definition on hover or long press. Any other input hides it. */
const width = 340
const edge = 12

const { isPresenter, isPrintMode } = useNav()
const tooltip = ref<{ word: string; text: string; left: number; top: number; isAbove: boolean }>()
let words: Record<string, string> | undefined
let timer = 0

/** Ignores a plural "s" and a numeric suffix, so `node-2` matches `node`. */
function findDefinition(word: string): string | undefined {
  const key = word.toLowerCase().replace(/-\d+$/, '')
  return words?.[key] ?? words?.[key.replace(/s$/, '')]
}

async function showDefinitionAt(x: number, y: number) {
  const found = document.elementFromPoint(x, y)?.closest('.slidev-layout') && findWordAtPoint(x, y)
  if (!found) return
  const { default: glossaries } = await import('virtual:podium/glossary')
  words ??= (glossaries[getDeckLanguage()] ?? glossaries.en) as Record<string, string>
  const text = findDefinition(found.word)
  if (!text) return
  const { left, top, bottom } = found.box
  const isAbove = bottom > innerHeight * 0.7
  tooltip.value = {
    word: found.word,
    text,
    isAbove,
    left: Math.max(edge, Math.min(left, innerWidth - width - edge)),
    top: isAbove ? top - 8 : bottom + 8,
  }
}

function hide() {
  clearTimeout(timer)
  tooltip.value = undefined
}

function handlePointerMove({ pointerType, clientX, clientY, buttons }: PointerEvent) {
  // A long press always moves slightly.
  if (pointerType === 'touch') return
  hide()
  if (buttons === 0 && !isPresenter.value && !isPrintMode.value)
    timer = window.setTimeout(() => void showDefinitionAt(clientX, clientY), LONG_PRESS_MS)
}

function handlePointerDown({ pointerType, isPrimary, clientX, clientY }: PointerEvent) {
  hide()
  if (pointerType === 'touch' && isPrimary)
    timer = window.setTimeout(() => void showDefinitionAt(clientX, clientY), LONG_PRESS_MS)
}

const unmountController = new AbortController()
onMounted(() => {
  // Opt-in per deck, since the same words can mean something else in another subject.
  if (!(configs as { glossary?: boolean }).glossary) return
  const options = { passive: true, signal: unmountController.signal }
  addEventListener('pointermove', handlePointerMove, options)
  addEventListener('pointerdown', handlePointerDown, options)
  // A gesture that the browser takes over isn't a long press. Use the capture phase, because gestures.ts stops these
  // events.
  for (const name of ['pointerup', 'pointercancel'])
    addEventListener(name, () => clearTimeout(timer), { ...options, capture: true })
  for (const name of ['keydown', 'wheel']) addEventListener(name, hide, options)
})
onUnmounted(() => unmountController.abort())
</script>

<template>
  <Teleport to="body">
    <p
      v-if="tooltip"
      class="word-card"
      :class="{ above: tooltip.isAbove }"
      role="status"
      :style="{ left: `${tooltip.left}px`, top: `${tooltip.top}px`, maxWidth: `${width}px` }"
    >
      <b>{{ tooltip.word }}</b> {{ tooltip.text }}
    </p>
  </Teleport>
</template>

<style>
.word-card {
  position: fixed;
  z-index: 60;
  margin: 0;
  padding: 10px 14px;
  border-radius: var(--radius);
  background: var(--ink);
  color: var(--paper);
  font: 16px/1.4 var(--font-sans);
  pointer-events: none;
}

.word-card.above {
  transform: translateY(-100%);
}

.word-card b {
  display: block;
  font-weight: 680;
}
</style>
