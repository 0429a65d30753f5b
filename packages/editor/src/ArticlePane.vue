<script setup lang="ts">
import { computed, nextTick, ref, useTemplateRef, watch } from 'vue'
import { article, setArticleText } from './article-state.ts'
import { removeDirective, removeRangeMarkers } from './edits/edit-directives.ts'
import { getDirectiveLabel, translate } from './i18n.ts'
import PassageText from './PassageText.vue'
import { deck } from './slidev-client.ts'

/** The whole article, with the text that appears on slides highlighted. */
const props = defineProps<{ opened?: number }>()
const emit = defineEmits<{ open: [slide: number] }>()
const isTyping = ref(false)
const root = useTemplateRef<HTMLElement>('root')

interface Directive {
  at: number
  length: number
  name: string
  words: string
}

/** The article's directives, except `slide: key`: the highlighting already shows which sentences are selected. */
const directives = computed(() =>
  [...article.text.matchAll(/<!--[\s\S]*?-->/g)].flatMap(({ 0: comment, index }): Directive[] => {
    const [, kind, body] =
      /^(slide|note|answer|script)(?: for [\w./-]+)?:([\s\S]*)$/.exec(comment.slice(4, -3).trim()) ?? []
    if (kind === undefined || body!.trim() === 'key') return []
    const [word = '', ...rest] = body!
      .replace(/^\s*this\b[\s\d,]*/, '')
      .trim()
      .replace(/^hide (?=start$|end$)/, 'hide-')
      .split(/\s+/)
    const [name, words] = kind === 'slide' ? [word, rest.join(' ')] : [kind, body!.trim()]
    return [{ at: index, length: comment.length, name: getDirectiveLabel(name), words }]
  }),
)

/** The markers of a hidden range go together: either one alone would hide more. */
function remove(mark: Directive) {
  const range = deck.value?.hiddenRanges.find(({ start, end }) => start === mark.at || end === mark.at + mark.length)
  // The deck lags behind the text while it compiles.
  const isCurrent = range && article.text.startsWith('<!--', range.start) && article.text.endsWith('-->', range.end)
  setArticleText(
    isCurrent ? removeRangeMarkers(article.text, range) : removeDirective(article.text, mark.at, mark.length),
  )
}

/** Passages and directives, in source order. */
const parts = computed(() =>
  [
    ...(deck.value?.passages ?? []).map(passage => ({ at: passage.start, passage, mark: undefined })),
    ...directives.value.map(mark => ({ at: mark.at, passage: undefined, mark })),
  ].sort((one, other) => one.at - other.at),
)

const lines = computed(() => deck.value?.slides[props.opened ?? -1]?.lines)
const isOnOpenSlide = (first: number, last: number) =>
  !!lines.value && first <= lines.value[1] && last >= lines.value[0]

function openSlideAt(line: number) {
  const slides = deck.value?.slides ?? []
  emit(
    'open',
    Math.max(
      0,
      slides.findLastIndex(({ lines: [first] }) => first <= line),
    ),
  )
}

// Passages come from the deck, so without one only the text field shows the article.
watch(
  () => article.problem?.line !== undefined && !deck.value,
  lacksDeck => (isTyping.value ||= lacksDeck),
  { immediate: true },
)

watch(
  () => props.opened,
  async () => {
    await nextTick()
    root.value?.querySelector('.here')?.scrollIntoView({ block: 'center', behavior: 'smooth' })
  },
)
</script>

<template>
  <aside ref="root">
    <div class="pane-head">
      <span><mark>{{ translate('legend-highlight') }}</mark> {{ translate('legend-text') }}</span>
      <button type="button" class="link" @click="isTyping = !isTyping">
        {{ translate(isTyping ? 'done' : 'edit') }}
      </button>
    </div>
    <textarea
      v-if="isTyping"
      :value="article.text"
      spellcheck="true"
      :aria-label="translate('article')"
      @input="setArticleText(($event.target as HTMLTextAreaElement).value)"
    />
    <div v-else class="sheet">
      <template v-for="{ passage, mark, at } of parts" :key="at">
        <PassageText
          v-if="passage"
          :passage
          :class="{ 'here': isOnOpenSlide(passage.first, passage.last), 'is-hidden': passage.isHidden }"
          @click="openSlideAt(passage.first)"
        />
        <p v-else-if="mark" class="chip">
          <b>{{ mark.name }}</b> {{ mark.words }}
          <button
            type="button"
            :aria-label="`${translate('remove')}: ${mark.name}`"
            :title="translate('remove')"
            @click="remove(mark)"
          >
            ×
          </button>
        </p>
      </template>
    </div>
  </aside>
</template>
