<script setup lang="ts">
import type { SourceRange } from '#compiler/source'
import type { EditorPassage } from './worker/types.ts'
import { computed } from 'vue'
import { resolveAssetUrl } from './asset-store.ts'
import { translate } from './i18n.ts'
import { deck } from './slidev-client.ts'
import { isSentenceVisible, isTextVisible } from './visible-text.ts'

/** Renders a passage as plain text and highlights the sentences that appear on a slide. */
const { passage, canChoose = false } = defineProps<{ passage: EditorPassage; canChoose?: boolean }>()
const emit = defineEmits<{ choose: [sentence: SourceRange]; add: [sentence: SourceRange] }>()

const raw = computed(() => deck.value!.source.slice(passage.start, passage.end))
const level = computed(() => /^#{1,6}(?=\s)/.exec(raw.value)?.[0].length ?? 1)

const image = computed(() => {
  const [, words = '', url] = /^!\[([^\]]*)\]\(([^)\s]+)/.exec(raw.value) ?? []
  if (!url) return undefined
  const end = url.replace(/^\.?\//, '')
  const name = Object.entries(deck.value?.assets ?? {}).find(([, path]) => path.endsWith(end))?.[0]
  return { words, src: name && resolveAssetUrl(name) }
})

const isVisible = computed(() => passage.sentences.map(sentence => isSentenceVisible(passage, sentence)))
/** The add button needs a visible sentence to add to. Without one, clicking the sentence itself shows it. */
const canAdd = computed(() => canChoose && isVisible.value.includes(true))
const choose = (sentence: SourceRange) => canChoose && emit('choose', sentence)
</script>

<template>
  <component :is="`h${Math.min(6, level + 1)}`" v-if="passage.kind === 'heading'" class="passage">
    {{ passage.words[0] }}
  </component>
  <p v-else-if="passage.kind === 'paragraph'" class="passage">
    <!-- Keyed by index: an edit moves the offsets, and a replaced element would lose the click in progress. -->
    <template v-for="(sentence, i) of passage.sentences" :key="i">
      <span
        class="sentence"
        :class="{ 'seen': isVisible[i], 'is-hidden': passage.hiddenParts?.[i] }"
        :role="canChoose ? 'button' : undefined"
        :tabindex="canChoose ? 0 : undefined"
        @click="choose(sentence)"
        @keydown.enter="choose(sentence)"
        >{{ passage.words[i] }}</span
      >
      <button
        v-if="canAdd && !isVisible[i]"
        type="button"
        class="add"
        :title="translate('add')"
        :aria-label="translate('add')"
        @click="emit('add', sentence)"
      >
        +</button
      >{{ ' ' }}
    </template>
  </p>
  <figure v-else-if="image" class="passage">
    <img v-if="image.src" :src="image.src" :alt="image.words" />
    <figcaption v-else>
      {{ translate('image', { name: image.words }) }}
    </figcaption>
  </figure>
  <table v-else-if="passage.rows" class="passage">
    <tr v-for="(row, i) of passage.rows" :key="i">
      <component :is="i === 0 ? 'th' : 'td'" v-for="(cell, at) of row" :key="at">
        <span :class="{ seen: isTextVisible(passage, cell) }">{{ cell }}</span>
      </component>
    </tr>
  </table>
  <ul v-else-if="passage.items" class="passage">
    <li v-for="(item, i) of passage.items" :key="i" :class="{ 'is-hidden': passage.hiddenParts?.[i] }">
      <span :class="{ seen: isTextVisible(passage, item) }">{{ item }}</span>
    </li>
  </ul>
  <blockquote v-else-if="passage.words[0]" class="passage">
    <span :class="{ seen: isTextVisible(passage, passage.words[0]) }">{{ passage.words[0] }}</span>
  </blockquote>
  <pre v-else class="passage">{{ raw }}</pre>
</template>
